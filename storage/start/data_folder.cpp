#include "storage/start/data_folder.hpp"

#include "storage/plain_file.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <string_view>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

/// How the reserve begins where `store.made` counts. Before there was such a
/// sign it held zeros alone, and was made right behind the store.
constexpr std::string_view reserve_mark = "see store.made\n";

/// Enough for a start and its votes.
constexpr std::uint64_t least_bite = 1 << 20;

/// An open-file-description lock: unlike a POSIX lock it is not lost when
/// another descriptor of the file is closed, and it guards within a process.
bool lock_whole(int fd) {
  struct flock range{};
  range.l_type = F_WRLCK;
  range.l_whence = SEEK_SET;
  return ::fcntl(fd, F_OFD_SETLK, &range) == 0;
}

/// What cannot be looked at counts as there.
bool is_there(const std::string& path) {
  struct stat ignored{};
  return ::stat(path.c_str(), &ignored) == 0 || errno != ENOENT;
}

bool is_marked(const std::string& reserve) {
  auto file = plain_file::open(reserve, plain_file::mode::read);
  if (!file)
    return false;
  std::array<std::byte, reserve_mark.size()> begin{};
  auto n = file->read(begin);
  return n && *n == begin.size() && as_text(byte_span{begin}) == reserve_mark;
}

} // namespace

// -- life ---------------------------------------------------------------------

result<data_folder> data_folder::open(const std::string& path) {
  if (auto done = make_folder(path); !done)
    return done.error();
  data_folder res{path};
  if (auto done = res.lock(); !done)
    return done.error();
  if (auto done = res.remove_drafts(); !done)
    return done.error();
  res.share_reserve();
  return res;
}

result<void> data_folder::lock() {
  auto name = path_ + "/LOCK";
  lock_ = ::open(name.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (lock_ < 0)
    return system_error(errno, "open " + name);
  auto taken = !lock_whole(lock_);
  if (taken && errno != EAGAIN && errno != EACCES)
    return system_error(errno, "lock " + name);
  // A network file system may know no lock of directories.
  self_ = ::open(path_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (!taken && self_ >= 0)
    taken = ::flock(self_, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK;
  if (taken)
    return error{fault::locked, 0, errno,
                 path_ + " belongs to another process"};
  return {};
}

data_folder::data_folder(data_folder&& x) noexcept
    : path_(std::move(x.path_)),
      lock_(std::exchange(x.lock_, -1)),
      self_(std::exchange(x.self_, -1)),
      kept_(x.kept_) {
  // nop
}

data_folder& data_folder::operator=(data_folder&& x) noexcept {
  std::swap(path_, x.path_);
  std::swap(lock_, x.lock_);
  std::swap(self_, x.self_);
  std::swap(kept_, x.kept_);
  return *this;
}

data_folder::~data_folder() {
  for (auto fd : {self_, lock_})
    if (fd >= 0)
      ::close(fd);
}

// -- the reserve --------------------------------------------------------------

bool data_folder::reserve(std::uint64_t bytes) {
  auto name = reserve_path();
  if (bytes == 0)
    return ::unlink(name.c_str()) == 0 || errno == ENOENT;
  auto fd = ::open(name.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (fd < 0)
    return false;
  struct stat now{};
  auto wanted = static_cast<off_t>(bytes);
  auto there = ::fstat(fd, &now) == 0;
  if (there && now.st_size > wanted)
    there = ::ftruncate(fd, wanted) == 0;
  // Where a file system has no call for it, this one writes. What it got of too
  // little it gives back.
  else if (there && now.st_size < wanted
           && ::posix_fallocate(fd, 0, wanted) != 0)
    there = ::ftruncate(fd, now.st_size) != 0;
  if (there && is_there(made_path()))
    there = ::pwrite(fd, reserve_mark.data(), reserve_mark.size(), 0) > 0;
  ::close(fd);
  share_reserve();
  return there;
}

std::uint64_t data_folder::reserved() const {
  struct stat now{};
  auto there = ::stat(reserve_path().c_str(), &now) == 0;
  return there ? static_cast<std::uint64_t>(now.st_size) : 0;
}

std::uint64_t data_folder::use_reserve() {
  auto now = reserved();
  auto bite = std::max(least_bite, kept_ / 8);
  auto left = std::max(kept_, now - std::min(now, bite));
  if (left >= now
      || ::truncate(reserve_path().c_str(), static_cast<off_t>(left)) != 0)
    return 0;
  return now - left;
}

result<std::uint64_t> data_folder::free_bytes() const {
  struct statvfs now{};
  if (::statvfs(path_.c_str(), &now) != 0)
    return system_error(errno, "get the free disk space of " + path_);
  return std::uint64_t{now.f_bavail} * now.f_frsize;
}

// -- the store ----------------------------------------------------------------

bool data_folder::has_store() const {
  struct stat now{};
  return ::stat(store_path().c_str(), &now) == 0 && now.st_size > 0;
}

std::string data_folder::sign() const {
  if (is_there(made_path()))
    return made_path();
  auto before = is_there(reserve_path()) && !is_marked(reserve_path());
  return before ? reserve_path() : std::string{};
}

result<void> data_folder::leave_sign() {
  if (is_there(made_path()))
    return {};
  auto file = plain_file::open(made_path(), plain_file::mode::create);
  if (!file)
    return file.error();
  if (auto done = file->sync(); !done)
    return done;
  return sync_folder(path_);
}

result<void> data_folder::remove_drafts() const {
  const auto restoring = restoring_path();
  std::vector names{shrinking_path()};
  for (const auto* x : {"-journal", "-wal", "-shm"})
    names.insert(names.end(), {shrinking_path() + x, restoring + x});
  for (const auto& x : names)
    if (::unlink(x.c_str()) != 0 && errno != ENOENT)
      return system_error(errno, "remove " + x);
  std::error_code code;
  if (std::filesystem::remove_all(restore_work_path(), code); code)
    return system_error(code.value(), "remove " + restore_work_path());
  // The empty file still keeps a node from starting with a new store.
  if (::truncate(restoring.c_str(), 0) != 0 && errno != ENOENT)
    return system_error(errno, "truncate " + restoring);
  return {};
}

std::string data_folder::made_path() const {
  return path_ + "/store.made";
}

std::string data_folder::reserve_path() const {
  return path_ + "/reserve";
}

std::string data_folder::store_path() const {
  return path_ + "/store.db";
}

std::string data_folder::restoring_path() const {
  return path_ + "/store.restoring";
}

std::string data_folder::restore_work_path() const {
  return path_ + "/restore.work";
}

std::string data_folder::shrinking_path() const {
  return path_ + "/store.shrinking";
}

} // namespace jindou::storage
