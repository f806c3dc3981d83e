#pragma once

#include "messages/basics/bytes.hpp"
#include "storage/error.hpp"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace jindou::storage {

/// A file that is read or written from its begin to its end. Never the store
/// while SQLite has it open: closing this would drop SQLite's locks.
class plain_file {
public:
  enum class mode { read, create, append };

  /// Errors: `fault::not_found`, `readonly`, `full`, `io`.
  static result<plain_file> open(const std::string& path, mode m);

  plain_file(plain_file&& x) noexcept;
  plain_file& operator=(plain_file&&) = delete;
  ~plain_file();

  /// Returns how many bytes were read. It fills `to` unless the file ends.
  result<std::size_t> read(std::span<std::byte> to);
  result<void> write(byte_span bytes);
  result<void> sync();
  result<std::uint64_t> size() const;

private:
  plain_file(std::string path, int fd) : path_(std::move(path)), fd_(fd) {
    // nop
  }

  error failed(const char* what) const;

  std::string path_;
  int fd_ = -1;
};

/// Makes a directory for its owner alone, and those above it, so that a power
/// cut leaves none of them out; one that is there stays as it is.
/// Errors: those of a file.
result<void> make_folder(const std::string& path);

/// Those of `messages/system/files.hpp`, with the errors of the store.
result<void> sync_folder(const std::string& path);
result<void> replace_file(const std::string& path, std::string_view content);

/// Translates an errno.
error system_error(int code, const std::string& what);

} // namespace jindou::storage
