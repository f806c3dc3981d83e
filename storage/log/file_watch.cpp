#include "storage/log/file_watch.hpp"

#include <cerrno>
#include <sys/stat.h>

namespace jindou::storage {

namespace {

error gone(const std::string& path, int code) {
  return {fault::gone, 0, code,
          path
            + " is no longer the file that this node opened. It was removed or "
              "replaced, or its disk was unmounted"};
}

} // namespace

result<void> file_watch::add(const std::string& store) {
  for (const auto& path : {store, store + "-wal"}) {
    struct stat now {};
    if (::stat(path.c_str(), &now) != 0)
      return gone(path, errno);
    files_.push_back({path, now.st_dev, now.st_ino});
  }
  return {};
}

result<void> file_watch::look() const {
  for (const auto& x : files_) {
    struct stat now {};
    if (::stat(x.path.c_str(), &now) != 0)
      return gone(x.path, errno);
    if (now.st_dev != x.device || now.st_ino != x.number)
      return gone(x.path, 0);
  }
  return {};
}

} // namespace jindou::storage
