#pragma once

#include <sys/eventfd.h>
#include <unistd.h>

namespace jindou {

/// Returns true if the process can open one more file or socket. If it cannot,
/// CAF retries `accept` in a busy loop, so its listeners must be paused.
inline bool has_free_descriptor() {
  const auto fd = ::eventfd(0, EFD_CLOEXEC);
  if (fd >= 0)
    ::close(fd);
  return fd >= 0;
}

} // namespace jindou
