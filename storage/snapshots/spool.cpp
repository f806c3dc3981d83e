#include "storage/snapshots/spool.hpp"

#include "storage/plain_file.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <fcntl.h>
#include <unistd.h>

namespace jindou::storage {

namespace {

constexpr std::size_t spool_buffer_bytes = 1 << 20;

} // namespace

spool::~spool() {
  if (fd_ >= 0)
    ::close(fd_);
}

result<void> spool::append(byte_span bytes) {
  buffer_.insert(buffer_.end(), bytes.begin(), bytes.end());
  if (dir_.empty() || buffer_.size() < spool_buffer_bytes)
    return {};
  return write_buffer();
}

result<void> spool::write_buffer() {
  if (fd_ < 0) {
    auto path = dir_ + "/snapshot-XXXXXX";
    fd_ = ::mkostemp(path.data(), O_CLOEXEC);
    if (fd_ < 0 || ::unlink(path.c_str()) != 0)
      return system_error(errno, "create a temporary file in " + dir_);
  }
  for (byte_span left = buffer_; !left.empty();) {
    auto n = ::write(fd_, left.data(), left.size());
    if (n < 0 && errno != EINTR)
      return system_error(errno, "write a temporary file in " + dir_);
    left = left.subspan(n < 0 ? 0 : static_cast<std::size_t>(n));
  }
  written_ += buffer_.size();
  buffer_.clear();
  return {};
}

result<void> spool::read(std::uint64_t offset, std::span<std::byte> to) const {
  while (!to.empty() && offset < written_) {
    auto n = ::pread(fd_, to.data(), to.size(), static_cast<off_t>(offset));
    if (n < 0 && errno == EINTR)
      continue;
    if (n <= 0)
      return system_error(n == 0 ? EIO : errno,
                          "read a temporary file in " + dir_);
    offset += static_cast<std::size_t>(n);
    to = to.subspan(static_cast<std::size_t>(n));
  }
  if (!to.empty())
    std::ranges::copy(byte_span{buffer_}.subspan(offset - written_, to.size()),
                      to.begin());
  return {};
}

} // namespace jindou::storage
