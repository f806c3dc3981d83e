#include "actors/chat/imports/api/import_requests.hpp"

#include "actors/http/api/json/sorted_json.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/imports/imported.hpp"
#include "messages/chat/pins/pin_tables.hpp"
#include "messages/chat/threads/quotes.hpp"
#include "messages/limits.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <set>

namespace jindou::actors::http {

namespace {

constexpr std::string_view imported_body_fields[]{"channels", "conversations"};
constexpr std::string_view imported_history_fields[]{
  "channel_id", "channel_type", "messages"};
constexpr std::string_view imported_conversation_fields[]{
  "uid",  "channel_id",        "channel_type",
  "type", "readed_to_msg_seq", "deleted_at_msg_seq"};

std::uint32_t read_u32(json_fields& x, std::string_view name) {
  return static_cast<std::uint32_t>(x.number(name, 0, UINT32_MAX));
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

/// Makes the fault of a message name its place.
void name_place_of_fault(json_fields& x, const channel_key& channel,
                         std::size_t index) {
  const auto why = x.error().text;
  x.skip_fault();
  x.refuse_if(
    true, fault_in(channel, fmt::format("messages[{}]: {}", index, why)).text);
}

imported_history read_imported_history(json_fields& x,
                                       const import_form& form) {
  form.need_only(x, imported_history_fields);
  imported_history out{form.read_chat(x), {}, !form.is_from_v2()};
  message_seq before = 0;
  std::size_t pins = 0;
  for (auto& one : import_rows(x, "messages")) {
    if (!x.good())
      break;
    const auto& added = out.messages.emplace_back(
      read_imported_message(one, form, out.channel));
    auto seq = added.numbers.imported_seq;
    x.refuse_if(out.channel.id.size() + added.from_uid.size()
                    + added.client_msg_no.size() + added.topic.size()
                    + added.payload.size() + added.file_keys.size()
                  > imported_message_bytes_max,
                "the payload and the names of a message are too long");
    pins += added.pin ? 1 : 0;
    x.refuse_if(pins > keyed::pin_row::per_channel_max, imported_pins_text);
    if (!x.good())
      name_place_of_fault(x, out.channel, out.messages.size() - 1);
    if (before != 0 && seq != before + 1)
      x.refuse_if(true, gap_in(out.channel, before, seq).text);
    before = seq;
  }
  return out;
}

/// Since its import, the message can have been edited or have lost a quote.
bool is_same_import(const stored_message& x, const imported_message& given) {
  return x.body.message_id == given.numbers.message_id
         && (x.version != 0 || is_same_json(x.body.payload, given.payload)
             || is_same_json(without_quotes(x.body.payload, all_quotes),
                             without_quotes(given.payload, all_quotes)));
}

command::conversation_put read_imported_conversation(json_fields& x,
                                                     const import_form& form) {
  form.need_only(x, imported_conversation_fields);
  command::conversation_put res;
  res.uid = needed_name(x, "uid");
  form.need_user(x, "uid", res.uid);
  res.channel = form.read_chat(x);
  x.refuse_if(!form.is_from_v2() && res.channel.type == channel_type::person
                && peer_channel_id(res.channel, res.uid).empty(),
              "uid must be one of the two users of the chat");
  res.kind = static_cast<std::uint8_t>(
    x.number("type", 0, command::conversation_kind::command));
  res.read_to = read_u32(x, "readed_to_msg_seq");
  res.deleted_at = read_u32(x, "deleted_at_msg_seq");
  res.how = command::conversation_put::mode::overwrite;
  return res;
}

} // namespace

history_range imported_history::overlap() const {
  return {channel, messages.front().numbers.imported_seq - 1U,
          messages.back().numbers.imported_seq, limits::history_rows_max};
}

result<void, api_error> imported_history::note_stored(const history& stored) {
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
    auto& given = messages[x.seq - first];
    given.is_stored = true;
    if (!is_same_import(x, given))
      return fault_in(channel,
                      fmt::format("message {} is another one here, with id {}",
                                  x.seq, x.body.message_id));
  }
  std::erase_if(messages, [&](const imported_message& x) {
    return !x.is_stored && x.numbers.imported_seq <= stored.last_seq;
  });
  return {};
}

std::vector<imported_history> parse_imported_histories(json_fields& x) {
  const import_form form{x};
  form.need_only(x, std::span{imported_body_fields}.first(1));
  std::vector<imported_history> out;
  std::set<channel_key> seen;
  std::size_t messages = 0;
  for (auto& row : import_rows(x, "channels")) {
    auto one = read_imported_history(row, form);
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

imported_conversations parse_imported_conversations(json_fields& x) {
  const import_form form{x};
  form.need_only(x, std::span{imported_body_fields}.last(1));
  imported_conversations out;
  for (auto& row : import_rows(x, "conversations")) {
    const auto& added
      = out.rows.emplace_back(read_imported_conversation(row, form));
    const auto has_position
      = added.deleted_at != 0 || row.optional_flag("readed_to_msg_seq");
    if (!form.is_from_v2() && added.kind == command::conversation_kind::chat)
      out.readings.push_back({added.channel, added.uid, !has_position});
  }
  return out;
}

std::vector<command::conversation_drop>
parse_removed_conversations(json_fields& x) {
  const import_form form{x};
  auto rows = import_rows(x, "conversations");
  std::vector<command::conversation_drop> out;
  out.reserve(rows.size());
  for (auto& row : rows)
    out.push_back(
      {needed_name(row, "uid"), form.stored(read_stored_channel(row))});
  return out;
}

} // namespace jindou::actors::http
