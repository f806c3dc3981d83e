#pragma once

#include "messages/basics/result.hpp"

#include <cstdint>
#include <string>
#include <string_view>

/// The errors of the store. No CAF, no SQL.
namespace jindou::storage {

/// What went wrong below. `full` is survivable before a commit; every other
/// fault of a write ends the process. `no_memory`, `locked` and `threw` (a
/// handler did) are not the disk's; `gone` says that a store is not where it
/// was, `membership` that it does not fit the list of members.
enum class fault : std::uint8_t {
  none,
  full,
  io,
  sync,
  corrupt,
  readonly,
  locked,
  newer_schema,
  foreign,
  not_found,
  no_memory,
  threw,
  gone,
  membership,
};

std::string_view to_string(fault f);

/// Nothing was written, and the same write may succeed later: the disk is full,
/// or another program writes the store.
constexpr bool passes(fault f) {
  return f == fault::full || f == fault::locked;
}

struct error {
  fault what = fault::none;
  int sqlite_code = 0;
  int os_errno = 0;
  std::string context;
};

/// The disk has answered, but with bytes that SQLite cannot make sense of.
inline bool is_malformed_page(const error& x) {
  constexpr auto sqlite_corrupt = 11;
  return x.sqlite_code == sqlite_corrupt;
}

template <class T>
using result = jindou::result<T, error>;

} // namespace jindou::storage
