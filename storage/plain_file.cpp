#include "storage/plain_file.hpp"

#include "messages/system/files.hpp"

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>
#include <vector>

namespace jindou::storage {

error system_error(int code, const std::string& what) {
  auto kind = fault::io;
  if (code == EROFS || code == EACCES || code == EPERM)
    kind = fault::readonly;
  else if (code == ENOSPC || code == EDQUOT)
    kind = fault::full;
  else if (code == ENOENT || code == ENOTDIR)
    kind = fault::not_found;
  return {kind, 0, code, what};
}

result<plain_file> plain_file::open(const std::string& path, mode m) {
  auto flags = m == mode::read     ? O_RDONLY
               : m == mode::create ? O_WRONLY | O_CREAT | O_EXCL
                                   : O_WRONLY | O_APPEND;
  auto fd = ::open(path.c_str(), flags | O_CLOEXEC, 0600);
  if (fd < 0)
    return system_error(errno, "open " + path);
  return plain_file{path, fd};
}

plain_file::plain_file(plain_file&& x) noexcept
    : path_(std::move(x.path_)), fd_(std::exchange(x.fd_, -1)) {
  // nop
}

plain_file::~plain_file() {
  if (fd_ >= 0)
    ::close(fd_);
}

error plain_file::failed(const char* what) const {
  return system_error(errno, what + path_);
}

result<std::size_t> plain_file::read(std::span<std::byte> to) {
  std::size_t filled = 0;
  while (filled < to.size()) {
    const auto n = ::read(fd_, to.data() + filled, to.size() - filled);
    if (n == 0)
      break;
    if (n > 0)
      filled += static_cast<std::size_t>(n);
    else if (errno != EINTR)
      return failed("read ");
  }
  return filled;
}

result<void> plain_file::write(byte_span bytes) {
  while (!bytes.empty()) {
    auto n = ::write(fd_, bytes.data(), bytes.size());
    if (n < 0 && errno == EINTR)
      continue;
    if (n < 0)
      return failed("write ");
    bytes = bytes.subspan(static_cast<std::size_t>(n));
  }
  return {};
}

result<void> plain_file::sync() {
  if (::fsync(fd_) != 0)
    return failed("sync ");
  return {};
}

result<std::uint64_t> plain_file::size() const {
  struct stat now{};
  if (::fstat(fd_, &now) != 0)
    return failed("look at ");
  return static_cast<std::uint64_t>(now.st_size);
}

result<void> make_folder(const std::string& path) {
  namespace fs = std::filesystem;
  std::error_code code;
  std::vector<fs::path> parents; // of what is missing
  for (auto x = fs::absolute(path, code); !code && !fs::exists(x, code);
       x = x.parent_path())
    parents.push_back(x.parent_path());
  if (!parents.empty()) {
    fs::create_directories(path, code);
    if (!code) // tokens lie in it
      fs::permissions(path, fs::perms::owner_all, code);
  }
  if (code)
    return system_error(code.value(), "make directory " + path);
  for (auto& x : parents) {
    auto done = sync_folder(x.string());
    // Whoever may write a directory need not be allowed to open it.
    if (!done && done.error().what != fault::readonly)
      return done;
  }
  return {};
}

result<void> sync_folder(const std::string& path) {
  const auto done = jindou::sync_folder(path);
  return done ? result<void>{}
              : system_error(done.error().value(), "sync " + path);
}

result<void> replace_file(const std::string& path, std::string_view content) {
  const auto done = jindou::replace_file(path, content);
  return done ? result<void>{}
              : system_error(done.error().value(), "write " + path);
}

} // namespace jindou::storage
