#include "actors/chat/files/transfers/file_folder.hpp"

#include "messages/system/files.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <cstdio>
#include <fcntl.h>
#include <filesystem>
#include <linux/openat2.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>
#include <utility>

namespace jindou::actors::http {

namespace {

/// No key begins with a full stop.
constexpr std::string_view incoming_folder_name = ".incoming";

/// The disk begins to write after this much of an upload. One large fsync at
/// the end would delay the fsyncs of messages.
constexpr std::uint64_t unflushed_bytes_max = 4 << 20;

/// The sweeper removes empty folders at any time, also one that was just made.
constexpr int placing_attempts_max = 16;

constexpr int download_open_flags = O_RDONLY | O_CLOEXEC | O_NONBLOCK;

std::string incoming_folder_in(const std::string& folder) {
  return folder + '/' + std::string{incoming_folder_name};
}

/// Returns the text with which the paths of the drafts of `key` begin.
std::string draft_prefix_of(const std::string& folder, std::string_view key) {
  std::string name{key};
  std::ranges::replace(name, '/', '-');
  return incoming_folder_in(folder) + '/' + name + '_';
}

std::string next_draft_of(const std::string& folder, std::string_view key) {
  static std::atomic<std::uint64_t> count{0};
  return draft_prefix_of(folder, key) + std::to_string(++count);
}

bool has_no_name(int descriptor) {
  struct stat about{};
  return ::fstat(descriptor, &about) == 0 && about.st_nlink == 0;
}

std::string folder_above(const std::string& path) {
  return path.substr(0, path.rfind('/'));
}

std::error_code make_private_folder(const std::string& path) {
  if (::mkdir(path.c_str(), 0700) == 0 || errno == EEXIST)
    return {};
  return last_file_error();
}

/// A folder is missing if the sweeper has already deleted the new file.
std::error_code sync_file_folder(const std::string& path) {
  const auto done = sync_folder(path);
  return done || done.error() == std::errc::no_such_file_or_directory
           ? std::error_code{}
           : done.error();
}

std::error_code rename_unless_taken(const std::string& from,
                                    const std::string& to) {
  if (::link(from.c_str(), to.c_str()) != 0)
    return last_file_error();
  ::unlink(from.c_str());
  return {};
}

} // namespace

std::error_code prepare_file_folder(const std::string& folder) {
  std::error_code ec;
  if (std::filesystem::create_directories(folder, ec)) {
    std::filesystem::permissions(folder, std::filesystem::perms::owner_all, ec);
    if (!ec)
      ec = sync_file_folder(folder + "/..");
  }
  if (!ec)
    std::filesystem::remove_all(incoming_folder_in(folder), ec);
  return ec ? ec : make_private_folder(incoming_folder_in(folder));
}

bool has_stored_files(const std::string& folder) {
  namespace fs = std::filesystem;
  std::error_code ec;
  fs::recursive_directory_iterator at{
    folder, fs::directory_options::skip_permission_denied, ec};
  // A key has two folders, so only files at that depth count.
  for (; !ec && at != fs::recursive_directory_iterator{}; at.increment(ec))
    if (at.depth() == 2)
      return true;
  return false;
}

// -- uploads ------------------------------------------------------------------

std::error_code remove_draft(const std::string& path) {
  const auto file = ::open(path.c_str(), O_WRONLY | O_CLOEXEC);
  std::error_code ec;
  // The upload keeps the file open. If it was published meanwhile, it has a
  // name.
  if ((::unlink(path.c_str()) != 0 && errno != ENOENT)
      || (has_no_name(file) && ::ftruncate(file, 0) != 0))
    ec = last_file_error();
  if (file >= 0)
    ::close(file);
  return ec;
}

std::error_code remove_drafts(const std::string& folder, std::string_view key) {
  namespace fs = std::filesystem;
  const auto prefix = draft_prefix_of(folder, key);
  std::error_code ec;
  for (fs::directory_iterator at{incoming_folder_in(folder), ec};
       !ec && at != fs::directory_iterator{}; at.increment(ec))
    if (at->path().native().starts_with(prefix))
      if (const auto failure = remove_draft(at->path()))
        return failure;
  return ec == std::errc::no_such_file_or_directory ? std::error_code{} : ec;
}

incoming_file::incoming_file(const std::string& folder, std::string_view key)
    : folder_(folder),
      path_(folder + '/' + std::string{key}),
      draft_(next_draft_of(folder, key)) {
  // nop
}

incoming_file::~incoming_file() {
  discard();
}

std::error_code incoming_file::create() {
  if (::access(path_.c_str(), F_OK) == 0)
    return std::make_error_code(std::errc::file_exists);
  if (const auto ec = make_private_folder(incoming_folder_in(folder_)))
    return ec;
  descriptor_
    = ::open(draft_.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  has_draft_ = descriptor_ >= 0;
  return has_draft_ ? std::error_code{} : last_file_error();
}

std::error_code incoming_file::cancellation() const {
  return std::make_error_code(::access(path_.c_str(), F_OK) == 0
                                ? std::errc::file_exists
                                : std::errc::operation_canceled);
}

std::error_code incoming_file::append(std::string_view bytes) {
  if (has_no_name(descriptor_))
    return cancellation();
  while (!bytes.empty()) {
    const auto n = ::pwrite(descriptor_, bytes.data(), bytes.size(),
                            static_cast<off_t>(size_));
    if (n < 0 && errno != EINTR)
      return last_file_error();
    const auto written = n < 0 ? 0 : static_cast<std::size_t>(n);
    bytes.remove_prefix(written);
    size_ += written;
  }
  if (size_ - flushed_ >= unflushed_bytes_max) {
    flushed_ = size_;
    // The fsync in `publish` reports a failure.
    ::sync_file_range(descriptor_, 0, 0, SYNC_FILE_RANGE_WRITE);
  }
  return {};
}

std::error_code incoming_file::move_into_place() {
  const auto of_channel = folder_above(path_);
  std::error_code ec;
  for (int i = 0; i < placing_attempts_max; ++i) {
    ec = make_private_folder(folder_above(of_channel));
    if (!ec)
      ec = make_private_folder(of_channel);
    if (!ec)
      ec = rename_unless_taken(draft_, path_);
    if (ec != std::errc::no_such_file_or_directory)
      return ec;
  }
  return ::access(draft_.c_str(), F_OK) == 0 ? ec : cancellation();
}

std::error_code incoming_file::publish() {
  if (::fsync(descriptor_) != 0)
    return last_file_error();
  ::close(std::exchange(descriptor_, -1));
  const auto of_channel = folder_above(path_);
  const auto of_user = folder_above(of_channel);
  auto ec = move_into_place();
  if (!ec) {
    has_draft_ = false;
    // Another upload may have made a folder, and not yet have synced it.
    for (const auto& folder : {of_channel, of_user, folder_})
      ec = ec ? ec : sync_file_folder(folder);
    if (ec)
      ::unlink(path_.c_str());
  }
  if (ec) { // These calls remove only empty folders.
    ::rmdir(of_channel.c_str());
    ::rmdir(of_user.c_str());
  }
  return ec;
}

void incoming_file::discard() {
  if (descriptor_ >= 0)
    ::close(std::exchange(descriptor_, -1));
  if (std::exchange(has_draft_, false))
    ::unlink(draft_.c_str());
}

// -- downloads ----------------------------------------------------------------

outgoing_file::outgoing_file(const std::string& folder, std::string_view key)
    : path_(folder + '/' + std::string{key}) {
  // nop
}

outgoing_file::~outgoing_file() {
  if (descriptor_ >= 0)
    ::close(descriptor_);
}

/// Linux has this call since version 5.12.
bool outgoing_file::open_cached() {
  open_how how{};
  how.flags = download_open_flags;
  how.resolve = RESOLVE_CACHED;
  return !adopt(static_cast<int>(
    ::syscall(SYS_openat2, AT_FDCWD, path_.c_str(), &how, sizeof(how))));
}

std::error_code outgoing_file::open() {
  return adopt(::open(path_.c_str(), download_open_flags));
}

std::error_code outgoing_file::adopt(int descriptor) {
  if (descriptor < 0)
    return last_file_error();
  struct stat about{};
  if (::fstat(descriptor, &about) != 0 || !S_ISREG(about.st_mode)) {
    ::close(descriptor);
    return std::make_error_code(std::errc::io_error);
  }
  descriptor_ = descriptor;
  size_ = static_cast<std::uint64_t>(about.st_size);
  written_at_ = about.st_mtim.tv_sec;
  return {};
}

std::size_t outgoing_file::read_cached(std::uint64_t offset,
                                       std::span<char> to) const {
  const iovec part{to.data(), to.size()};
  const auto n
    = ::preadv2(descriptor_, &part, 1, static_cast<off_t>(offset), RWF_NOWAIT);
  return n < 0 ? 0 : static_cast<std::size_t>(n);
}

std::error_code outgoing_file::read(std::uint64_t offset,
                                    std::span<char> to) const {
  for (std::size_t done = 0; done < to.size();) {
    const auto n = ::pread(descriptor_, to.data() + done, to.size() - done,
                           static_cast<off_t>(offset + done));
    if (n == 0) // Somebody has truncated the file.
      return std::make_error_code(std::errc::io_error);
    if (n < 0 && errno != EINTR)
      return last_file_error();
    done += n < 0 ? 0 : static_cast<std::size_t>(n);
  }
  return {};
}

std::string outgoing_file::entity_tag() const {
  return fmt::format("\"{:x}-{:x}\"", written_at_, size_);
}

} // namespace jindou::actors::http
