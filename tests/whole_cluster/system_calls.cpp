// What would make two runs of a seed differ, or slow. These take the place of
// the libraries' functions in this program, so the node needs no seam for them
// and cannot forget one.

#include "tests/whole_cluster/timeline.hpp"

#include <cstddef>
#include <ctime>
#include <span>
#include <sys/random.h>
#include <sys/syscall.h>
#include <unistd.h>

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): libc's

extern "C" int clock_gettime(clockid_t clock, timespec* out) noexcept {
  using namespace jindou::whole;
  auto* time = timeline::current();
  if (time == nullptr)
    return static_cast<int>(::syscall(SYS_clock_gettime, clock, out));
  auto now
    = time->now()
      + (clock == CLOCK_REALTIME ? 1'800'000'000s + time->skew : nanos{1h});
  *out = {now / 1s, (now % 1s).count()};
  return 0;
}

extern "C" ssize_t getrandom(void* to, std::size_t size, unsigned flags) {
  auto* time = jindou::whole::timeline::current();
  if (time == nullptr)
    return ::syscall(SYS_getrandom, to, size, flags);
  for (auto& x : std::span{static_cast<std::byte*>(to), size})
    x = static_cast<std::byte>(time->below(256));
  return static_cast<ssize_t>(size);
}

/// No power is lost here.
extern "C" int fsync(int) {
  return 0;
}

extern "C" int fdatasync(int) {
  return 0;
}

// NOLINTEND(readability-inconsistent-declaration-parameter-name)

/// `std::random_device` of libstdc++, which would ask the processor.
extern "C" unsigned
seeded_random_device(void*) asm("_ZNSt13random_device9_M_getvalEv");

extern "C" unsigned seeded_random_device(void*) {
  unsigned res = 0;
  return getrandom(&res, sizeof(res), 0) < 0 ? 0 : res;
}
