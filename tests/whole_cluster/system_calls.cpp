// Replaces the library functions that would make a run slow or not
// reproducible: clocks, random numbers and fsync. The replacement happens at
// link time. The node's code therefore needs no hooks for them, and no call can
// be missed.

#include "tests/whole_cluster/timeline.hpp"

#include <cstddef>
#include <ctime>
#include <span>
#include <sys/random.h>
#include <sys/syscall.h>
#include <unistd.h>

// The libc headers use reserved names for the parameters of these functions.
// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): see above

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

/// The keys of files come from OpenSSL, which has its own source.
// NOLINTNEXTLINE(readability-identifier-naming): the name is OpenSSL's
extern "C" int RAND_bytes(unsigned char* to, int size) {
  return getrandom(to, static_cast<std::size_t>(size), 0) == size ? 1 : 0;
}

/// Does nothing, because this simulation has no power failures.
extern "C" int fsync(int) {
  return 0;
}

extern "C" int fdatasync(int) {
  return 0;
}

// NOLINTEND(readability-inconsistent-declaration-parameter-name)

/// Replaces `std::random_device` of libstdc++, which would otherwise get its
/// numbers from the CPU.
extern "C" unsigned
seeded_random_device(void*) asm("_ZNSt13random_device9_M_getvalEv");

extern "C" unsigned seeded_random_device(void*) {
  unsigned res = 0;
  return getrandom(&res, sizeof(res), 0) < 0 ? 0 : res;
}
