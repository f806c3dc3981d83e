#pragma once

#include "storage/sqlite/sqlite.hpp"

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::storage {

/// A sorted map of bytes that can be larger than the memory. It lies in a
/// temporary file without a name, so not even a crash leaves its content.
/// After the first error, all functions do nothing.
class sorted_file {
public:
  using visitor
    = std::function<void(std::string_view key, std::string_view value)>;

  sorted_file();

  /// Returns false, and changes nothing, if the key exists.
  bool add(std::string_view key, std::string_view value);

  std::optional<std::string> find(std::string_view key);

  /// Visits the entries whose key begins with `prefix`, in the order of the
  /// keys. `visit` can call all functions, but must add no key with `prefix`.
  /// Shape: no key has the byte 0xff directly after `prefix`.
  void each(std::string_view prefix, const visitor& visit);

  const std::optional<error>& first_error() const {
    return error_;
  }

private:
  template <class T>
  bool succeeds(const result<T>& x);

  connection db_;
  statement add_;
  statement find_;
  /// One for each level of nested calls of `each`.
  std::deque<statement> scans_;
  std::size_t open_scans_ = 0;
  std::optional<error> error_;
};

} // namespace jindou::storage
