#include "storage/log/file_watch.hpp"

#include <cerrno>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

namespace jindou::storage {

namespace {

error gone(const std::string& path, int code) {
  return {fault::gone, 0, code,
          path
            + " is no longer the file that this node opened. It was removed or "
              "replaced, or its disk was unmounted"};
}

/// Asks only for the identity of the file. After a `stat`, which also asks for
/// its times, Linux gives the next write an exact time. Each fsync would then
/// have to write the inode too.
bool read_identity(const std::string& path, struct statx& to) {
  return ::statx(AT_FDCWD, path.c_str(), 0, STATX_INO, &to) == 0;
}

dev_t device_of(const struct statx& x) {
  return makedev(x.stx_dev_major, x.stx_dev_minor);
}

} // namespace

result<void> file_watch::add(const std::string& store) {
  for (const auto& path : {store, store + "-wal"}) {
    struct statx now{};
    if (!read_identity(path, now))
      return gone(path, errno);
    files_.push_back({path, device_of(now), now.stx_ino});
  }
  return {};
}

result<void> file_watch::look() const {
  for (const auto& x : files_) {
    struct statx now{};
    if (!read_identity(x.path, now))
      return gone(x.path, errno);
    if (device_of(now) != x.device || now.stx_ino != x.number)
      return gone(x.path, 0);
  }
  return {};
}

} // namespace jindou::storage
