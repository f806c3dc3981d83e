#pragma once

#include "messages/basics/bytes.hpp"
#include "storage/error.hpp"

#include <cstdint>
#include <span>
#include <string>

namespace jindou::storage {

/// A sequence of bytes that is written once and then read at any offset. What
/// exceeds 1 MiB goes to a temporary file without a name, so nothing remains
/// after a crash.
class spool {
public:
  /// `dir` is the directory for the file. If it is empty, all bytes stay in
  /// memory.
  explicit spool(std::string dir) : dir_(std::move(dir)) {
    // nop
  }

  spool(const spool&) = delete;
  spool& operator=(const spool&) = delete;
  ~spool();

  /// Errors: `fault::full`, and other errors of the file.
  result<void> append(byte_span bytes);

  /// Fills `to` with the bytes from `offset` on.
  /// Shape: the spool has that many bytes.
  result<void> read(std::uint64_t offset, std::span<std::byte> to) const;

  std::uint64_t size() const {
    return written_ + buffer_.size();
  }

private:
  result<void> write_buffer();

  std::string dir_;
  int fd_ = -1;
  /// The size of the file. The bytes in `buffer_` follow it.
  std::uint64_t written_ = 0;
  byte_vector buffer_;
};

} // namespace jindou::storage
