#include "apps/node/read_ahead.hpp"

#include <cstdint>
#include <stop_token>
#include <unistd.h>

namespace jindou::app {

read_ahead::read_ahead(const std::string& path)
    : file_(storage::plain_file::open(path, storage::plain_file::mode::read)) {
  if (!file_)
    return;
  thread_ = std::jthread{[this](const std::stop_token& stop) {
    auto left
      = std::int64_t{::sysconf(_SC_PHYS_PAGES)} / 2 * ::sysconf(_SC_PAGESIZE);
    byte_vector chunk(256 << 10);
    for (; left > 0 && !stop.stop_requested(); left -= std::ssize(chunk))
      if (auto n = file_->read(chunk); !n || *n == 0)
        return;
  }};
}

} // namespace jindou::app
