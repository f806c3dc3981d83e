#include "storage/backup/log/history/history_lock.hpp"

#include "storage/plain_file.hpp"

#include <cerrno>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace jindou::storage::backup_log {

result<history_lock> history_lock::take(const std::string& folder) {
  history_lock res{::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
  if (res.fd_ < 0)
    return system_error(errno, "open " + folder);
  // A file system without locks must not prevent backups.
  if (::flock(res.fd_, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
    return error{fault::locked, 0, 0, "another node is writing " + folder};
  return res;
}

history_lock::~history_lock() {
  if (fd_ >= 0)
    ::close(fd_);
}

} // namespace jindou::storage::backup_log
