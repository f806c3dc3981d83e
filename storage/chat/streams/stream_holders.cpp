#include "storage/chat/streams/stream_holders.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/basics/try.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/wire/sha256.hpp"
#include "storage/chat/streams/stream_origins.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace jindou::storage {

namespace {

/// A held name is this byte, the size of the number in decimal digits, a colon,
/// the number and the sender. So the names of one number have a common prefix.
constexpr char held_name_mark = '\xff';

/// A row `released` keeps the hashes of the last 64 senders.
constexpr std::size_t sender_hash_bytes = 8;
constexpr std::size_t released_bytes_max = 64 * sender_hash_bytes;

std::string held_name(std::string_view sender, std::string_view number) {
  return (held_name_mark + std::to_string(number.size()) + ':')
    .append(number)
    .append(sender);
}

struct held_name_parts {
  explicit held_name_parts(std::string_view name) {
    std::size_t size = 0;
    const auto colon = std::min(name.find(':'), name.size());
    for (std::size_t i = 1; i < colon; ++i)
      size = (size * 10) + static_cast<std::size_t>(name[i] - '0');
    name.remove_prefix(std::min(colon + 1, name.size()));
    number = name.substr(0, size);
    sender = name.substr(number.size());
  }

  std::string_view sender;
  std::string_view number;
};

/// All sequence numbers get ten digits, so that the rows sort by them.
std::string holder_row(chan_t chan_no, message_seq seq) {
  const auto digits = std::to_string(std::min(seq, seq_max));
  return "holder/" + std::to_string(chan_no) + '/'
         + std::string(10 - digits.size(), '0') + digits;
}

std::string holder_count_row(chan_t chan_no, std::string_view name) {
  return ("holders/" + std::to_string(chan_no) + '/').append(name);
}

struct name_holders {
  std::uint32_t count = 0;
  std::uint32_t last = 0;
};

result<name_holders> holders_of(keyed_tables& in, chan_t chan_no,
                                std::string_view name) {
  TRY(row, control_value(in, holder_count_row(chan_no, name)));
  const auto bytes = row.value_or("");
  le_reader fields{as_bytes(bytes)};
  return name_holders{fields.number<std::uint32_t>(),
                      fields.number<std::uint32_t>()};
}

void put_holders(keyed_tables& in, chan_t chan_no, std::string_view name,
                 name_holders x) {
  byte_vector value;
  append_le(value, x.count);
  append_le(value, x.last);
  put_control(in, holder_count_row(chan_no, name), as_text(value));
}

result<bool> has_shared_streams(keyed_tables& in, chan_t chan_no,
                                std::string_view number) {
  return can_name_shared_streams(number) ? in.has<stream_row>(chan_no, number)
                                         : result<bool>{false};
}

std::string released_row(chan_t chan_no, std::string_view number) {
  return ("released/" + std::to_string(chan_no) + '/').append(number);
}

/// The row can outlast the erasure of a user, so it must not contain a uid.
std::string sender_hash(std::string_view uid) {
  const auto hash = wire::sha256(as_bytes(uid));
  return std::string{as_text(byte_span{hash}.first(sender_hash_bytes))};
}

result<bool> has_released(keyed_tables& in, chan_t chan_no,
                          const event_address& x) {
  TRY(row, control_value(in, released_row(chan_no, x.client_msg_no)));
  return row && row->find(sender_hash(x.from_uid)) != std::string::npos;
}

/// Remembers the sender for as long as another one holds the same number.
result<void> note_release(keyed_tables& in, chan_t chan_no,
                          const held_name_parts& x) {
  const auto prefix = holder_count_row(chan_no, held_name("", x.number));
  auto is_held = false;
  auto check = [&](row_values& values) {
    is_held = keyed::take_row<control_row>(values).name.starts_with(prefix);
    return false;
  };
  TRY(in.scan(rows_with<control_row>().from(prefix), check));
  const auto name = released_row(chan_no, x.number);
  TRY(row, control_value(in, name));
  if (is_held) {
    const auto all = sender_hash(x.sender) + row.value_or("");
    put_control(in, name, all.substr(0, released_bytes_max));
  } else if (row) {
    in.drop<control_row>(name);
  }
  return {};
}

result<void> release_name(state& in, chan_t chan_no, const std::string& name) {
  TRY(holders, holders_of(in.rows(), chan_no, name));
  if (holders.count > 1) {
    put_holders(in.rows(), chan_no, name, {holders.count - 1, holders.last});
    return {};
  }
  in.rows().drop<control_row>(holder_count_row(chan_no, name));
  in.rows().drop<stream_row>(chan_no, name);
  const held_name_parts parts{name};
  TRY(note_release(in.rows(), chan_no, parts));
  TRY(sender, origin_sender(in.rows(), chan_no, parts.number));
  return sender == parts.sender ? drop_stream_origin(in, chan_no, parts.number)
                                : result<void>{};
}

/// Returns the name that the origin's sender or else the newest message holds.
result<std::optional<std::string>>
name_of_likely_holder(keyed_tables& in, chan_t chan_no,
                      const event_address& x) {
  TRY(sender, origin_sender(in, chan_no, x.client_msg_no));
  if (!sender)
    return control_value(in, holder_row(chan_no, x.newest));
  auto name = held_name(*sender, x.client_msg_no);
  TRY(holders, holders_of(in, chan_no, name));
  return holders.count != 0 ? std::optional{std::move(name)} : std::nullopt;
}

result<void> hold_streams(state& in, chan_t chan_no, message_seq seq,
                          const command::append_message& x) {
  const auto name = held_name(x.from_uid, x.client_msg_no);
  TRY(holders, holders_of(in.rows(), chan_no, name));
  TRY(shared, has_shared_streams(in.rows(), chan_no, x.client_msg_no));
  if (shared && holders.count == 0) {
    TRY(sender, origin_sender(in.rows(), chan_no, x.client_msg_no));
    if (!sender || *sender == x.from_uid)
      return {};
  }
  put_holders(in.rows(), chan_no, name,
              {holders.count + 1, static_cast<std::uint32_t>(seq)});
  put_control(in.rows(), holder_row(chan_no, seq), name);
  return {};
}

} // namespace

bool can_name_shared_streams(std::string_view client_msg_no) {
  return !client_msg_no.starts_with(held_name_mark);
}

result<void> begin_stream(state& in, chan_t chan_no, message_seq seq,
                          const command::append_message& x) {
  const auto level = in.mark().feature_level;
  if (x.client_msg_no.empty())
    return {};
  if (level >= third_feature_level)
    TRY(hold_streams(in, chan_no, seq, x));
  // Only messages from the HTTP API get an origin, so that a client cannot take
  // over the number of a message from the back end.
  // Without it, the HTTP call stores the origin in a note.
  const auto mark = level >= sixth_feature_level
                      ? command::append_flags::of_back_end
                      : command::append_flags::no_duplicate_check;
  if (level > first_feature_level && (x.flags & mark) != 0)
    put_stream_origin(in, chan_no, x);
  return {};
}

result<bool> holds_streams(keyed_tables& in, chan_t chan_no, message_seq seq) {
  return in.has<control_row>(holder_row(chan_no, seq));
}

result<std::size_t> release_streams(state& in, chan_t chan_no,
                                    message_seq first, message_seq last) {
  std::vector<control_row> found;
  const auto end = holder_row(chan_no, last);
  auto add = [&](row_values& values) {
    auto x = keyed::take_row<control_row>(values);
    if (x.name > end)
      return false;
    found.push_back(std::move(x));
    return true;
  };
  const auto range = rows_with<control_row>().from(holder_row(chan_no, first));
  TRY(in.rows().scan(range, add));
  for (const auto& x : found) {
    in.rows().drop<control_row>(x.name);
    TRY(release_name(in, chan_no, std::string{as_text(x.bytes)}));
  }
  return found.size();
}

result<void> drop_shared_streams(state& in, chan_t chan_no,
                                 const std::string& client_msg_no) {
  if (client_msg_no.empty()
      || (in.mark().feature_level >= third_feature_level
          && !can_name_shared_streams(client_msg_no)))
    return {};
  in.rows().drop<stream_row>(chan_no, client_msg_no);
  return drop_stream_origin(in, chan_no, client_msg_no);
}

result<std::vector<stream_state>>
streams_of_message(keyed_tables& in, chan_t chan_no, message_seq seq,
                   std::string_view client_msg_no) {
  TRY(name, control_value(in, holder_row(chan_no, seq)));
  if (!name && !can_name_shared_streams(client_msg_no))
    return std::vector<stream_state>{};
  return streams_of(in, chan_no, name ? *name : client_msg_no);
}

result<message_seq> message_of_streams(keyed_tables& in, chan_t chan_no,
                                       const std::string& name,
                                       message_seq newest) {
  TRY(holders, holders_of(in, chan_no, name));
  for (const auto seq : {message_seq{holders.last}, newest}) {
    TRY(held, control_value(in, holder_row(chan_no, seq)));
    // A message that holds no streams shows the shared ones.
    if (seq != 0 && (held ? *held == name : can_name_shared_streams(name)))
      return message_seq{seq};
  }
  return message_seq{0};
}

result<std::optional<std::string>>
streams_name_for(state& in, const channel_row& of, const event_address& x) {
  using found = std::optional<std::string>;
  auto own = held_name(x.from_uid, x.client_msg_no);
  TRY(holders, holders_of(in.rows(), of.chan_no, own));
  if (holders.count != 0)
    return found{std::move(own)};
  if (!can_name_shared_streams(x.client_msg_no))
    return found{};
  TRY(shared, in.rows().has<stream_row>(of.chan_no, x.client_msg_no));
  auto other
    = shared ? found{} : name_of_likely_holder(in.rows(), of.chan_no, x);
  TRY(other);
  if (!*other)
    return found{x.client_msg_no};
  if (x.reads)
    return other;
  // A late event for a removed message must not reach that of another user.
  TRY(late, has_released(in.rows(), of.chan_no, x));
  return late ? found{} : other;
}

} // namespace jindou::storage
