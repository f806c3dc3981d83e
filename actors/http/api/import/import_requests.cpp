#include "actors/http/api/import/import_requests.hpp"

#include "actors/http/api/json/sorted_json.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/files/payload_keys.hpp"
#include "messages/limits.hpp"
#include "messages/log/state/imported.hpp"
#include "messages/system/numbers.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <set>

namespace jindou::actors::http {

namespace {

std::uint32_t read_u32(json_fields& x, std::string_view name) {
  return static_cast<std::uint32_t>(x.number(name, 0, UINT32_MAX));
}

/// Reads the message id. `message_idstr` takes precedence over `message_id`,
/// because a JSON number may have lost precision in a double.
message_id read_imported_id(json_fields& x) {
  auto digits = x.name("message_idstr");
  const auto id = digits.empty()
                    ? x.id("message_id")
                    : parse_number<std::int64_t>(digits).value_or(0);
  x.refuse_if(id <= 0, "message_id must be a number above 0");
  return static_cast<message_id>(id);
}

imported_message read_imported_message(json_fields& x) {
  namespace bits = command::append_flags;
  imported_message out;
  auto& to = out.numbers;
  to.message_id = read_imported_id(x);
  to.imported_seq = read_u32(x, "message_seq");
  to.expire = read_u32(x, "expire");
  to.setting = static_cast<std::uint8_t>(x.number("setting", 0, UINT8_MAX));
  auto header = read_header(x);
  header.no_persist = false;
  to.flags = wire::to_bits(header);
  to.flags |= bits::imported | bits::no_duplicate_check;
  out.time = std::uint64_t{1'000} * read_u32(x, "timestamp");
  // Accept all that fits into a log record. One rejected message would block
  // the import of all later messages of its channel. The frame size of the
  // client protocol does not matter, because imported messages are not pushed.
  out.from_uid = x.text("from_uid", imported_text_bytes_max);
  if (out.from_uid.empty())
    out.from_uid = well_known::system_uid;
  out.client_msg_no = x.text("client_msg_no", imported_text_bytes_max);
  out.topic = x.text("topic", imported_text_bytes_max);
  out.payload = x.payload(imported_message_bytes_max);
  auto keys = managed_key_list_of(out.payload);
  x.refuse_if(!keys, "a payload can name at most 100 files");
  if (keys)
    out.file_keys = *std::move(keys);
  x.refuse_if(to.imported_seq == 0, "message_seq must not be 0");
  x.refuse_if(out.time == 0, "timestamp must not be 0");
  return out;
}

api_error fault_in(const channel_key& channel, std::string_view what) {
  return invalid_request(fmt::format("channel {}/{}: {}", channel.type,
                                     channel.id.substr(0, 200), what));
}

api_error gap_in(const channel_key& channel, message_seq before,
                 message_seq seq) {
  return fault_in(channel,
                  fmt::format("message {} does not follow {}", seq, before));
}

imported_history read_imported_history(json_fields& x) {
  imported_history out{read_stored_channel(x), {}};
  message_seq before = 0;
  for (auto& one : import_rows(x, "messages")) {
    const auto& added = out.messages.emplace_back(read_imported_message(one));
    auto seq = added.numbers.imported_seq;
    x.refuse_if(out.channel.id.size() + added.from_uid.size()
                    + added.client_msg_no.size() + added.topic.size()
                    + added.payload.size() + added.file_keys.size()
                  > imported_message_bytes_max,
                "the payload and the names of a message are too long");
    if (before != 0 && seq != before + 1)
      x.refuse_if(true, gap_in(out.channel, before, seq).text);
    before = seq;
  }
  return out;
}

} // namespace

command::append_message
imported_message::command_for(const channel_key& channel) const {
  auto out = numbers;
  out.channel_type = channel.type;
  out.channel_id = channel.id;
  out.from_uid = from_uid;
  out.client_msg_no = client_msg_no;
  out.topic = topic;
  out.payload = payload;
  if (!file_keys.empty()) {
    out.flags |= command::append_flags::file_keys;
    out.file_keys = file_keys;
  }
  return out;
}

history_range imported_history::overlap() const {
  return {channel, messages.front().numbers.imported_seq - 1U,
          messages.back().numbers.imported_seq, limits::history_rows_max};
}

result<void, api_error> imported_history::drop_stored(const history& stored) {
  message_seq first = messages.front().numbers.imported_seq;
  if (first > stored.last_seq + 1)
    return gap_in(channel, stored.last_seq, first);
  for (const auto& x : stored.messages) {
    if ((x.body.flags & command::append_flags::imported) == 0)
      return fault_in(channel, fmt::format("message {} was sent to this server;"
                                           " history must come before all such",
                                           x.seq));
    if (x.seq < first)
      continue;
    const auto& given = messages[x.seq - first];
    if (x.body.message_id != given.numbers.message_id
        || !is_same_json(x.body.payload, given.payload))
      return fault_in(channel,
                      fmt::format("message {} is another one here, with id {}",
                                  x.seq, x.body.message_id));
  }
  std::erase_if(messages, [&](const imported_message& x) {
    return x.numbers.imported_seq <= stored.last_seq;
  });
  return {};
}

std::vector<imported_history> parse_imported_histories(json_fields& x) {
  std::vector<imported_history> out;
  std::set<channel_key> seen;
  std::size_t messages = 0;
  for (auto& row : import_rows(x, "channels")) {
    auto one = read_imported_history(row);
    if (!seen.insert(one.channel).second)
      x.refuse_if(true, fault_in(one.channel, "is named twice").text);
    messages += one.messages.size();
    x.refuse_if(messages > import_rows_max,
                "one call takes at most 10000 messages");
    if (!one.messages.empty())
      out.push_back(std::move(one));
  }
  return out;
}

std::vector<command::conversation_put>
parse_imported_conversations(json_fields& x) {
  std::vector<command::conversation_put> out;
  for (auto& row : import_rows(x, "conversations")) {
    auto& to = out.emplace_back();
    to.uid = needed_name(row, "uid");
    to.channel = read_stored_channel(row);
    to.kind = static_cast<std::uint8_t>(
      row.number("type", 0, command::conversation_kind::command));
    to.read_to = read_u32(row, "readed_to_msg_seq");
    to.deleted_at = read_u32(row, "deleted_at_msg_seq");
    to.how = command::conversation_put::mode::overwrite;
  }
  return out;
}

std::vector<command::conversation_drop>
parse_removed_conversations(json_fields& x) {
  auto rows = import_rows(x, "conversations");
  std::vector<command::conversation_drop> out;
  out.reserve(rows.size());
  for (auto& row : rows)
    out.push_back({needed_name(row, "uid"), read_stored_channel(row)});
  return out;
}

} // namespace jindou::actors::http
