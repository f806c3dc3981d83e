#include "actors/chat/imports/api/imported_messages.hpp"

#include "actors/chat/reactions/api/reaction_requests.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/files/payload_keys.hpp"
#include "messages/chat/imports/imported.hpp"
#include "messages/chat/threads/reply_claim.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <set>

namespace jindou::actors::http {

namespace {

// Each list ends with the fields of a response that follow from other data.
// The lines of `--export` have `red_dot` and `sync_once` outside a header.
constexpr std::string_view imported_message_fields[]{
  "header",         "setting",        "message_id",    "message_idstr",
  "client_msg_no",  "message_seq",    "from_uid",      "topic",
  "expire",         "timestamp",      "payload",       "reactions",
  "pinned_by",      "pinned_at_ms",   "is_deleted",    "deleted_at_ms",
  "red_dot",        "sync_once",      "updated_at_ms", "version",
  "channel_id",     "channel_type",   "notes_of",      "reply_count",
  "last_reply_seq", "thread_root_seq"};
constexpr std::string_view imported_header_fields[]{"red_dot", "sync_once",
                                                    "keep_unread"};
constexpr std::string_view imported_reaction_fields[]{
  "uid", "emoji", "created_at", "message_id", "message_seq", "seq"};

constexpr std::int64_t imported_ms_max = std::int64_t{UINT32_MAX} * 1'000;

std::uint64_t read_imported_seconds(json_fields& x, std::string_view name) {
  return static_cast<std::uint64_t>(x.number(name, 0, UINT32_MAX)) * 1'000;
}

std::uint64_t read_imported_ms(json_fields& x, std::string_view name) {
  return static_cast<std::uint64_t>(x.number(name, 0, imported_ms_max));
}

/// Reads the message id. `message_idstr` takes precedence over `message_id`,
/// because a JSON number may have lost precision in a double.
message_id read_imported_id(json_fields& x) {
  const auto digits = x.name("message_idstr");
  const auto id = digits.empty()
                    ? x.id("message_id")
                    : parse_number<std::int64_t>(digits).value_or(0);
  x.refuse_if(id <= 0, "message_id must be a number above 0");
  return static_cast<message_id>(id);
}

command::append_message read_imported_numbers(json_fields& x,
                                              const import_form& form) {
  namespace bits = command::append_flags;
  command::append_message res;
  res.message_id = read_imported_id(x);
  res.imported_seq
    = static_cast<std::uint32_t>(x.number("message_seq", 0, UINT32_MAX));
  res.expire = static_cast<std::uint32_t>(x.number("expire", 0, UINT32_MAX));
  res.setting = static_cast<std::uint8_t>(x.number("setting", 0, UINT8_MAX));
  auto header = read_header(x);
  header.no_persist = false;
  header.red_dot = x.flag("red_dot") || header.red_dot;
  header.sync_once = x.flag("sync_once") || header.sync_once;
  res.flags = wire::to_bits(header);
  res.flags |= bits::imported | bits::no_duplicate_check;
  auto flags = x.object("header");
  form.need_only(flags, imported_header_fields);
  if (flags.flag("keep_unread"))
    res.flags |= bits::keeps_unread;
  return res;
}

/// Accepts all that fits into a log record. One rejected message would block
/// the import of all later messages of its channel. The frame size of the
/// client protocol does not matter, because imported messages are not pushed.
void read_imported_content(json_fields& x, imported_message& to) {
  to.client_msg_no = x.text("client_msg_no", imported_text_bytes_max);
  to.topic = x.text("topic", imported_text_bytes_max);
  to.payload = x.payload(imported_message_bytes_max);
  auto keys = managed_key_list_of(to.payload);
  x.refuse_if(!keys, "a payload can name at most 100 files");
  if (keys)
    to.file_keys = *std::move(keys);
}

void read_imported_marks(json_fields& x, const import_form& form,
                         imported_message& to) {
  std::set<std::string> users;
  for (auto& one : x.objects("reactions")) {
    form.need_only(one, imported_reaction_fields);
    const auto time = read_imported_seconds(one, "created_at");
    const auto& added = to.reactions.emplace_back(
      imported_mark{needed_name(one, "uid"), time == 0 ? to.time : time,
                    read_emoji(one).value_or("")});
    form.need_user(one, "uid", added.uid);
    x.refuse_if(added.emoji.empty(),
                "the emoji of a reaction must not be empty");
    x.refuse_if(!users.insert(added.uid).second,
                "a user can have only one reaction to a message");
  }
  const imported_mark pin{x.name("pinned_by"),
                          read_imported_ms(x, "pinned_at_ms")};
  if (!pin.uid.empty())
    form.need_user(x, "pinned_by", pin.uid);
  x.refuse_if(!pin.uid.empty() && pin.time == 0,
              "pinned_by needs pinned_at_ms");
  if (pin.time != 0)
    to.pin = pin;
}

/// The text of a deleted message must never reach the log.
void make_imported_tombstone(json_fields& x, imported_message& to) {
  x.refuse_if(!to.reactions.empty() || to.pin,
              "a deleted message can have no reaction and no pin");
  const auto time = std::max(to.time, read_imported_ms(x, "deleted_at_ms"));
  to.numbers.expire = static_cast<std::uint32_t>((time - to.time) / 1'000);
  to.numbers.setting = 0;
  to.numbers.put_details({command::detail_flags::was_deleted});
}

/// An edited message has its latest payload, which becomes its first one here.
void need_whole_edit(json_fields& x) {
  x.refuse_if((x.id("version") != 0)
                != (read_imported_ms(x, "updated_at_ms") != 0),
              R"(version and the field "updated_at_ms" need each other)");
  x.refuse_if(read_imported_ms(x, "deleted_at_ms") != 0,
              "the import keeps deleted_at_ms only with is_deleted");
}

} // namespace

imported_message read_imported_message(json_fields& x, const import_form& form,
                                       const channel_key& channel) {
  form.need_only(x, imported_message_fields);
  imported_message res;
  res.numbers = read_imported_numbers(x, form);
  res.time = read_imported_seconds(x, "timestamp");
  res.from_uid = x.text("from_uid", imported_text_bytes_max);
  if (res.from_uid.empty())
    res.from_uid = well_known::system_uid;
  form.need_user(x, "from_uid", res.from_uid);
  if (!form.is_from_v2())
    read_imported_marks(x, form, res);
  if (!form.is_from_v2() && x.flag("is_deleted")) {
    make_imported_tombstone(x, res);
  } else {
    read_imported_content(x, res);
    if (!form.is_from_v2())
      need_whole_edit(x);
  }
  x.refuse_if(res.numbers.imported_seq == 0, "message_seq must not be 0");
  x.refuse_if(res.time == 0, "timestamp must not be 0");
  if (is_command_channel(channel.id))
    x.refuse_if(!res.reactions.empty() || res.pin,
                "a command can have no reaction and no pin");
  else
    link_imported_reply(res.numbers, reply_in(res.payload).link);
  return res;
}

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

void imported_message::add_commands(const channel_key& channel,
                                    proposal_list& to) const {
  const auto out = command_for(channel);
  if (!is_stored)
    to.add(channel, out, time);
  const auto seq = out.imported_seq;
  for (const auto& x : reactions)
    to.add(channel,
           command::reaction_put{channel, seq, out.message_id, x.uid, x.emoji},
           x.time);
  if (pin)
    to.add(channel, command::pin_put{channel, seq, out.message_id, pin->uid},
           pin->time);
}

} // namespace jindou::actors::http
