#pragma once

#include "messages/log/record.hpp"
#include "messages/peers/peer.hpp"

#include <cstdint>
#include <optional>

namespace jindou::storage {

/// Names an entry on every member.
struct entry_name {
  group_id group = 0;
  record::log_index index = 0;

  bool operator==(const entry_name&) const = default;
};

/// What members say to each other about a damaged entry.
/// Shape: group u32, index u64, then the record if it is `found`.
struct repair_record {
  /// Wire values.
  enum class kind : std::uint8_t { wanted = 1, found = 2, missing = 3 };

  repair_record::kind what = kind::wanted;
  entry_name name;
  byte_span entry = {};
};

/// Says whether these bytes are that entry, whole.
bool is_entry(byte_span bytes, entry_name name);

peer::record encode_repair(const repair_record& x);

/// Returns nothing for an unknown kind, and unless what was found `is_entry`.
std::optional<repair_record> decode_repair(std::uint8_t kind, byte_span body);

} // namespace jindou::storage
