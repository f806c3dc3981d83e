#include "messages/raft/cache_validity.hpp"

#include <ctime>

namespace jindou {

std::int64_t boot_clock_ms() {
  timespec now{};
  ::clock_gettime(CLOCK_BOOTTIME, &now);
  return now.tv_sec * 1'000 + now.tv_nsec / 1'000'000;
}

} // namespace jindou
