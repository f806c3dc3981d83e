// Makes the store of a node as cold as after a reboot, on a disk that serves
// any number of reads at once. The first read of each page takes
// JINDOU_SLOW_DISK_US microseconds. As in Linux, a read that may not wait fails
// until then, and both it and posix_fadvise start the disk.

#include <array>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <fcntl.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <thread>
#include <unistd.h>

namespace {

using std::chrono::microseconds;

/// One read brings a large page, or four small ones.
constexpr off_t block_bytes = 8'192;

constexpr std::int64_t in_memory = 1;

/// When each page arrives, or 0 if nobody has asked for it. Enough for 32 GiB.
std::array<std::atomic<std::int64_t>, 1 << 22> arrivals;

std::atomic<std::int64_t>* arrival_of(std::size_t size, off_t at) {
  const auto page = static_cast<std::size_t>(at / block_bytes);
  // The frames of the write-ahead log and the pages of other files have other
  // sizes or offsets.
  const auto is_page
    = (size == 2'048 || size == 8'192) && at % static_cast<off_t>(size) == 0;
  return is_page && page < arrivals.size() ? &arrivals.at(page) : nullptr;
}

/// Starts the disk if necessary. Returns how long the read must still wait.
microseconds time_left(std::size_t size, off_t at) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): nothing changes the environment
  static const char* const delay = std::getenv("JINDOU_SLOW_DISK_US");
  auto* arrival = arrival_of(size, at);
  if (arrival == nullptr || *arrival == in_memory)
    return {};
  const auto now
    = std::chrono::steady_clock::now().time_since_epoch() / microseconds{1};
  std::int64_t unasked = 0;
  arrival->compare_exchange_strong(
    unasked, now + (delay == nullptr ? 0 : std::strtol(delay, nullptr, 10)));
  if (const auto left = *arrival - now; left > 0)
    return microseconds{left};
  *arrival = in_memory;
  return {};
}

void wait_for_page(std::size_t size, off_t at) {
  for (auto x = time_left(size, at); x.count() > 0; x = time_left(size, at))
    std::this_thread::sleep_for(x);
}

} // namespace

extern "C" {

ssize_t pread64(int file, void* to, size_t size, off64_t at) {
  wait_for_page(size, at);
  return ::syscall(SYS_pread64, file, to, size, at);
}

ssize_t preadv2(int file, const iovec* parts, int count, off_t at, int flags) {
  if ((flags & RWF_NOWAIT) != 0 && time_left(parts->iov_len, at).count() > 0) {
    errno = EAGAIN;
    return -1;
  }
  wait_for_page(parts->iov_len, at);
  return ::preadv(file, parts, count, at);
}

int posix_fadvise(int, off_t at, off_t size, int advice) noexcept {
  if (advice == POSIX_FADV_WILLNEED)
    time_left(static_cast<std::size_t>(size), at);
  return 0;
}

ssize_t pwrite64(int file, const void* from, size_t size, off64_t at) {
  if (auto* arrival = arrival_of(size, at))
    *arrival = in_memory;
  return ::syscall(SYS_pwrite64, file, from, size, at);
}

} // extern "C"
