#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/log/record.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

/// The tables of the store, their columns and their keys. No CAF, no SQL.
namespace jindou::storage {

using rep_t = record::rep_t;
using chan_t = std::uint32_t;

enum class table : std::uint8_t {
  log,
  ix,
  head,
  journal,
  dedupe,
  replica,
  cut,
  store_meta,
  channel,
  member,
  msg_event,
  user,
  device,
  conversation,
  control,
  quarantine,
  sender,
  moved,
  expired,
  erasure,
  revision,
  edit_request,
};

/// INTEGER, TEXT or BLOB.
using value = std::variant<std::int64_t, std::string, byte_vector>;

/// A column as the `columns` of a row name it. That list is the only one: the
/// SQL of the table, its migrations, writing and reading are made from it.
struct column {
  std::string_view name;
  /// A number beyond these is damage; one below 0 counts as above everything.
  std::uint64_t least = 0;
  std::uint64_t most = ~std::uint64_t{0};
  /// The store version that added it to its table; older rows say 0 or "".
  std::int64_t since = 1;
};

/// Returns the column of an unsigned number: the same bits, since SQLite has no
/// unsigned ones.
constexpr std::int64_t number(std::uint64_t x) {
  return static_cast<std::int64_t>(x);
}

// -- keys ---------------------------------------------------------------------

/// Key of `ix` and `expired`: rep 11 bits, chan_no 26, block or node 26.
constexpr std::int64_t ix_key(rep_t rep, chan_t chan, std::uint32_t block) {
  return static_cast<std::int64_t>(rep) << 52
         | static_cast<std::int64_t>(chan) << 26 | block;
}

/// Key of `head`, `channel`, `member` and `msg_event`.
constexpr std::int64_t chan_key(rep_t rep, chan_t chan) {
  return static_cast<std::int64_t>(rep) << 26 | chan;
}

/// Key of `journal` (number of the cut) and `dedupe` (ordinal).
constexpr std::int64_t serial_key(rep_t rep, std::uint64_t serial) {
  return static_cast<std::int64_t>(rep) << 40
         | static_cast<std::int64_t>(serial);
}

constexpr rep_t rep_of_serial_key(std::int64_t key) {
  return static_cast<rep_t>(key >> 40);
}

constexpr std::uint64_t serial_max = (std::uint64_t{1} << 40) - 1;
constexpr rep_t rep_max = 2'047;
constexpr chan_t chan_max = (1U << 26) - 1;

} // namespace jindou::storage
