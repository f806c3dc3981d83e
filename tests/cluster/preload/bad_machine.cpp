// A library that machine.mjs preloads into a node. It lets a test shift the
// wall clock and make the disk full or slow. It also records the writes that a
// simulated power failure may undo.

#include <array>
#include <atomic>
#include <cerrno>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <dlfcn.h>
#include <fcntl.h>
#include <string>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace {

/// The layout of the memory-mapped file "switches". The test can change the
/// values at any time.
struct switches {
  std::atomic<std::int32_t> clock_seconds, full, sync_ms, sync_lies;
};

int open_own(const std::string& name, int flags) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no thread calls setenv
  auto* folder = std::getenv("JINDOU_TEST_MACHINE");
  if (folder == nullptr)
    std::abort();
  return ::open((folder + name).c_str(), flags | O_CLOEXEC, 0600);
}

const switches& now() {
  static const void* mapped
    = ::mmap(nullptr, sizeof(switches), PROT_READ, MAP_SHARED,
             open_own("/switches", O_RDONLY), 0);
  return *static_cast<const switches*>(mapped);
}

/// Returns the undo file for `fd`, or -1 if `fd` is not a file of the store.
/// The undo file holds the bytes that were overwritten since the last sync.
int undo_file_of(int fd) {
  constexpr int flags = O_WRONLY | O_CREAT | O_APPEND;
  static const int db = open_own("/store.db.undo", flags);
  static const int wal = open_own("/store.db-wal.undo", flags);
  std::array<char, 4'096> path{};
  auto link = "/proc/self/fd/" + std::to_string(fd);
  if (::readlink(link.c_str(), path.data(), path.size() - 1) < 0)
    return -1;
  const std::string_view name{path.data()};
  if (name.ends_with("/store.db"))
    return db;
  return name.ends_with("/store.db-wal") ? wal : -1;
}

/// Appends the bytes that a write will overwrite to the undo file.
/// Shape: offset u64, length u64, old bytes. Bytes past the end of the file are
/// recorded as zeros.
void remember(int undo, int fd, std::uint64_t length, off_t at) {
  std::string row(16 + length, '\0');
  std::memcpy(row.data(), &at, 8);
  std::memcpy(row.data() + 8, &length, 8);
  if (::pread(fd, row.data() + 16, length, at) < 0
      || ::write(undo, row.data(), row.size()) < 0)
    std::abort();
}

bool would_grow(int fd, off_t to) {
  struct stat file{};
  return ::fstat(fd, &file) == 0 && to > file.st_size;
}

/// Simulates fsync by emptying the undo file. It does not sync the real disk,
/// because that disk never loses power in a test.
int make_durable(int fd) {
  auto undo = undo_file_of(fd);
  if (undo < 0)
    return 0;
  ::usleep(static_cast<useconds_t>(now().sync_ms) * 1'000);
  return now().sync_lies != 0 ? 0 : ::ftruncate(undo, 0);
}

template <class F>
F* original(F*, const char* name) noexcept {
  return reinterpret_cast<F*>(::dlsym(RTLD_NEXT, name));
}

/// Null until this library is initialised. It cannot be looked up at the first
/// call: AddressSanitizer reads the clock inside malloc, and dlsym allocates.
auto* const real_clock = original(clock_gettime, "clock_gettime");

} // namespace

extern "C" {

int clock_gettime(clockid_t clock_id, timespec* tp) noexcept {
  auto res = real_clock != nullptr
               ? real_clock(clock_id, tp)
               : static_cast<int>(::syscall(SYS_clock_gettime, clock_id, tp));
  if (clock_id == CLOCK_REALTIME || clock_id == CLOCK_REALTIME_COARSE)
    tp->tv_sec += now().clock_seconds;
  return res;
}

int statvfs(const char* file, struct statvfs* buf) noexcept {
  static auto* const real = original(statvfs, "statvfs");
  auto res = real(file, buf);
  if (now().full != 0)
    buf->f_bavail = buf->f_bfree = 0;
  return res;
}

ssize_t pwrite64(int fd, const void* buf, std::size_t n, off_t offset) {
  static auto* const real = original(pwrite64, "pwrite64");
  if (auto undo = undo_file_of(fd); undo >= 0) {
    if (now().full != 0 && would_grow(fd, offset + static_cast<off_t>(n))) {
      errno = ENOSPC;
      return -1;
    }
    remember(undo, fd, n, offset);
  }
  return real(fd, buf, n, offset);
}

int fsync(int fd) {
  return make_durable(fd);
}

int fdatasync(int fildes) {
  return make_durable(fildes);
}

} // extern "C"
