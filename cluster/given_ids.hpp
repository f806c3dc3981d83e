#pragma once

#include "cluster/host_options.hpp"
#include "messages/basics/id_generator.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/log/command.hpp"
#include "messages/log/record.hpp"

#include <algorithm>
#include <cstdint>
#include <variant>

/// Message ids rise along a log, whoever leads and whatever its clock says:
/// look-ups by id rest on that.
namespace jindou::cluster {

/// Returns the id that a leader has given to this entry, or 0.
inline message_id given_id(byte_span rec) {
  auto body = record::body_of(rec);
  if (record::peek(rec).op
        != static_cast<std::uint8_t>(command::op::append_message)
      || body.size() < sizeof(message_id))
    return 0;
  auto decoded = command::decode(rec);
  auto x = decoded ? std::get_if<command::append_message>(&*decoded) : nullptr;
  if (x != nullptr && (x->flags & command::append_flags::moved) != 0)
    return 0;
  return load_le<message_id>(body.data());
}

/// Has the ids to come lie more than `margin_ms` above `id`.
inline void pass_id(id_generator& ids, message_id id, std::int64_t margin_ms) {
  if (id != 0)
    ids.next(id_generator::milliseconds_of(id) + margin_ms + 1);
}

/// Returns the highest id in a log as the store has it, or 0.
inline message_id highest_id(const restored_group& of) {
  auto res = of.state.last_id;
  for (const auto& x : of.tail)
    res = std::max(res, given_id(x.entry.bytes.span()));
  return res;
}

} // namespace jindou::cluster
