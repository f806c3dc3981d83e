// Preloaded into a node by a test: makes the calls that keep data fail with
// EIO, or take long, on files below a folder, as long as a trigger file says
// so; or those that read a cipher. The node itself has no hook for this.

#include <openssl/evp.h>

#include <atomic>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/uio.h>
#include <unistd.h>

namespace {

/// Says whether the trigger names this kind of call.
bool ordered(const char* kind) {
  auto path = std::getenv("JINDOU_TEST_FAULT");
  if (path == nullptr)
    return false;
  auto fd = ::open(path, O_RDONLY | O_CLOEXEC);
  if (fd < 0)
    return false;
  char text[16] = {};
  auto n = ::read(fd, text, sizeof(text) - 1);
  ::close(fd);
  return n > 0 && std::strncmp(text, kind, std::strlen(kind)) == 0;
}

/// Says whether a descriptor is a file of the folder under test.
bool concerned(int fd) {
  auto folder = std::getenv("JINDOU_TEST_FOLDER");
  if (folder == nullptr)
    return false;
  char link[32];
  char path[4'096];
  std::snprintf(link, sizeof(link), "/proc/self/fd/%d", fd);
  auto n = ::readlink(link, path, sizeof(path) - 1);
  auto size = std::strlen(folder);
  return n > 0 && static_cast<std::size_t>(n) > size
         && std::strncmp(path, folder, size) == 0;
}

bool strikes(int fd, const char* kind) {
  auto before = errno;
  auto res = ordered(kind) && concerned(fd);
  errno = res ? EIO : before;
  return res;
}

/// A sync that lasts until the test removes the trigger.
void dawdle(int fd) {
  while (ordered("hang") && concerned(fd))
    ::usleep(20'000);
}

template <class F>
F original(const char* name) {
  return reinterpret_cast<F>(::dlsym(RTLD_NEXT, name));
}

using cipher_call = decltype(&EVP_DecryptInit_ex2);
using sync_call = int (*)(int);
using write_call = ssize_t (*)(int, const void*, std::size_t, off_t);

} // namespace

extern "C" {

/// Holds up whoever reads or writes an encrypted payload.
int EVP_DecryptInit_ex2(EVP_CIPHER_CTX* to, const EVP_CIPHER* cipher,
                        const unsigned char* key, const unsigned char* iv,
                        const OSSL_PARAM params[]) {
  static const auto real = original<cipher_call>("EVP_DecryptInit_ex2");
  while (ordered("cipher"))
    ::usleep(20'000);
  return real(to, cipher, key, iv, params);
}

/// Holds up one applier, because only queries read with this call.
ssize_t preadv2(int fd, const iovec* parts, int count, off_t at, int flags) {
  static const auto real = original<decltype(&preadv2)>("preadv2");
  static std::atomic_flag has_hung;
  if (ordered("query") && !has_hung.test_and_set())
    while (ordered("query"))
      ::usleep(20'000);
  return real(fd, parts, count, at, flags);
}

int fsync(int fd) {
  static const auto real = original<sync_call>("fsync");
  dawdle(fd);
  return strikes(fd, "sync") ? -1 : real(fd);
}

int fdatasync(int fd) {
  static const auto real = original<sync_call>("fdatasync");
  dawdle(fd);
  return strikes(fd, "sync") ? -1 : real(fd);
}

ssize_t pwrite(int fd, const void* bytes, std::size_t n, off_t at) {
  static const auto real = original<write_call>("pwrite");
  return strikes(fd, "write") ? -1 : real(fd, bytes, n, at);
}

ssize_t pwrite64(int fd, const void* bytes, std::size_t n, off_t at) {
  static const auto real = original<write_call>("pwrite64");
  return strikes(fd, "write") ? -1 : real(fd, bytes, n, at);
}

} // extern "C"
