#pragma once

#include "cluster/host_options.hpp"
#include "messages/basics/id_generator.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/catalog/command.hpp"
#include "messages/log/entries/record.hpp"

#include <algorithm>
#include <cstdint>
#include <variant>

/// These functions keep message ids increasing along a log, even if the leader
/// changes or its clock is wrong. Lookups by message id depend on this order.
namespace jindou::cluster {

/// Returns the message id that a leader assigned to the record `rec`. Returns 0
/// if the record is not a message or is an imported message.
inline message_id given_id(byte_span rec) {
  auto body = record::body_of(rec);
  if (record::peek(rec).op
        != static_cast<std::uint8_t>(command::append_message::declared.code)
      || body.size() < sizeof(message_id))
    return 0;
  auto decoded = command::decode(rec);
  auto x = decoded ? std::get_if<command::append_message>(&*decoded) : nullptr;
  if (x != nullptr && (x->flags & command::append_flags::imported) != 0)
    return 0;
  return load_le<message_id>(body.data());
}

/// Advances the generator, so that the timestamps of all future ids are more
/// than `margin_ms` later than the timestamp of `id`. Does nothing if `id` is
/// 0.
inline void pass_id(id_generator& ids, message_id id, std::int64_t margin_ms) {
  if (id != 0)
    ids.next_from(id_generator::milliseconds_of(id) + margin_ms + 1);
}

/// Returns the highest message id that a leader has assigned in the log of a
/// Raft group, as loaded at startup. Returns 0 if there is none.
inline message_id highest_id(const restored_group& of) {
  auto res = of.state.last_id;
  for (const auto& x : of.tail)
    res = std::max(res, given_id(x.entry.bytes.span()));
  return res;
}

} // namespace jindou::cluster
