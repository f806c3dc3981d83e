#include "actors/http/api/request_fields.hpp"

#include "actors/http/server/query.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/groups/labels.hpp"
#include "messages/chat/users/device_tokens.hpp"
#include "messages/limits.hpp"
#include "messages/policy/guests.hpp"
#include "messages/policy/read_rule.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>

namespace jindou::actors::http {

namespace {

/// Begins the id of a foreign chat. No stored id has two separators with
/// nothing before the first, because a sender always has a uid.
constexpr std::string_view foreign_mark = "@@";

/// Returns `chat`, or a foreign chat if `uid` may not read it.
channel_key chat_for(std::string_view uid, channel_key chat) {
  // An id that does not split is joined from the uid, so the user is one end.
  if (!uid.empty() && split_channel_id(chat.id) && !may_read(chat, uid))
    chat.id.insert(0, foreign_mark);
  return chat;
}

std::string not_blank(json_fields& x, std::string_view name,
                      std::string found) {
  if (is_blank(found))
    x.refuse_if(true, std::string{name} + " must not be empty");
  return found;
}

void need_no_nul(json_fields& x, const channel_key& key) {
  x.refuse_if(key.id.find('\0') != std::string::npos,
              "field channel_id must not contain a NUL");
}

channel_key channel_of_user(json_fields& x, channel_key named) {
  auto uid = x.user("login_uid");
  x.refuse_if(named.type == 0, "channel_type must not be 0");
  if (!has_two_ends(named))
    return named;
  auto plain = without_command_suffix(named.id);
  auto ends = split_channel_id(plain);
  x.refuse_if(!ends && is_blank(uid), "login_uid must not be empty");
  auto id = ends ? stored_channel_id(ends->first, ends->second, named.type)
                 : stored_channel_id(uid, plain, named.type);
  named.id
    = is_command_channel(named.id) ? command_channel_id(id) : std::move(id);
  return chat_for(uid, std::move(named));
}

} // namespace

std::string needed_name(json_fields& x, std::string_view name) {
  return not_blank(x, name, x.name(name));
}

std::string needed_user(json_fields& x, std::string_view name) {
  return not_blank(x, name, x.user(name));
}

channel_key read_removable_channel(json_fields& x) {
  constexpr auto both_ends
    = 2 * limits::name_bytes_max + 1 + well_known::command_suffix.size();
  channel_key key;
  key.id = x.text("channel_id", both_ends);
  key.type = static_cast<std::uint8_t>(x.number("channel_type", 0, UINT8_MAX));
  x.refuse_if(is_blank(key.id), "channel_id must not be empty");
  if (key.type != channel_type::person
      && key.type != channel_type::customer_service)
    need_no_nul(x, key);
  return key;
}

channel_key read_stored_channel(json_fields& x) {
  auto key = read_removable_channel(x);
  need_no_nul(x, key);
  return key;
}

std::optional<bool> read_setting(json_fields& x, std::string_view name) {
  x.number(name, 0, 1);
  return x.optional_flag(name);
}

std::optional<std::string> read_label_list(json_fields& x, std::size_t most) {
  auto all = x.exact_names("labels");
  if (!all)
    return std::nullopt;
  x.refuse_if(all->size() > most, "field labels has more than "
                                    + std::to_string(most) + " elements");
  return checked_label_list(x, *std::move(all));
}

std::string checked_label_list(json_fields& x, std::vector<std::string> all) {
  x.refuse_if(x.good() && !std::ranges::all_of(all, is_label),
              "a label must have 1 to 64 bytes, without white space and "
              "control characters");
  return x.good() ? label_list_of(std::move(all)) : std::string{};
}

std::string read_label_filter(json_fields& x) {
  return read_label_list(x, filter_labels_max).value_or("");
}

wire::header_flags read_header(json_fields& x) {
  auto header = x.object("header");
  wire::header_flags flags;
  flags.no_persist = header.flag("no_persist");
  flags.red_dot = header.flag("red_dot");
  flags.sync_once = header.flag("sync_once");
  return flags;
}

void need_plain_sender(json_fields& x, std::uint8_t type,
                       std::string_view uid) {
  auto named = type == channel_type::person || type == channel_type::agent;
  x.refuse_if(named && has_special_characters(uid),
              "from_uid must not contain @, # or &");
}

std::vector<json_fields> import_rows(json_fields& x, std::string_view name) {
  auto rows = x.objects(name);
  if (rows.size() <= import_rows_max)
    return rows;
  x.refuse_if(true, "one call takes at most 10000 " + std::string{name});
  return {};
}

channel_key read_channel(json_fields& x) {
  channel_key key;
  key.id = x.name("channel_id");
  key.type = static_cast<std::uint8_t>(x.number("channel_type", 0, UINT8_MAX));
  return key;
}

result<channel_key, api_error> parse_channel_query(std::string_view query) {
  for (const std::string name : {"channel_id", "channel_type", "login_uid"})
    if (is_ambiguous(query, name))
      return invalid_request(name + " must have one value, with valid escapes");
  channel_key key;
  key.id = query_value(query, "channel_id").value_or("");
  const auto type = parse_number<std::uint8_t>(
    query_value(query, "channel_type").value_or("0"));
  if (!type)
    return invalid_request("channel_type must be a whole number up to 255");
  key.type = *type;
  if (is_blank(key.id) || !is_storable(key.id))
    return invalid_request("channel_id must be a name that can be stored");
  return key;
}

channel_key stored_channel(channel_key named, std::string_view uid,
                           channel_use use) {
  auto is_stored = split_channel_id(named.id).has_value();
  if (use == channel_use::send && !is_stored)
    return {named.type, stored_channel_id(uid, named.id, named.type)};
  if (use == channel_use::send || named.type != channel_type::person)
    return named;
  if (!is_stored) {
    auto id = person_channel_id(uid, without_command_suffix(named.id));
    named.id
      = is_command_channel(named.id) ? command_channel_id(id) : std::move(id);
  }
  return chat_for(uid, std::move(named));
}

bool is_foreign_chat(const channel_key& x) {
  return has_two_ends(x) && x.id.starts_with(foreign_mark);
}

std::string_view foreign_chat_id(const channel_key& x) {
  return std::string_view{x.id}.substr(foreign_mark.size());
}

void need_own_chat(json_fields& x, const channel_key& channel) {
  x.refuse_if(is_foreign_chat(channel),
              "the user is not one of the two users of this chat");
}

channel_key read_channel_of_user(json_fields& x) {
  return channel_of_user(x, read_stored_channel(x));
}

channel_key read_source_channel(json_fields& x) {
  channel_key named;
  named.id = x.text("from_channel_id", (2 * limits::name_bytes_max) + 1);
  named.type
    = static_cast<std::uint8_t>(x.number("from_channel_type", 0, UINT8_MAX));
  x.refuse_if(is_blank(named.id) || named.id.find('\0') != std::string::npos,
              "from_channel_id must not be empty or contain a NUL");
  x.refuse_if(named.type == 0, "from_channel_type must not be 0");
  return channel_of_user(x, std::move(named));
}

channel_key read_purged_channel(json_fields& x) {
  auto res = channel_of_user(x, read_removable_channel(x));
  need_own_chat(x, res);
  return res;
}

channel_key read_changed_channel(json_fields& x) {
  auto res = read_channel_of_user(x);
  need_own_chat(x, res);
  return res;
}

std::optional<std::uint64_t> decimal_in(std::string_view text) {
  if (text.size() > 1 && text.front() == '0')
    return std::nullopt;
  return parse_number<std::uint64_t>(text);
}

std::string read_device_id(json_fields& x) {
  auto res = x.text("device_id", device_id_bytes_max);
  x.refuse_if(!res.empty() && (is_blank(res) || !is_storable(res)),
              "device_id must not be blank or contain NUL");
  return res;
}

std::string parse_uid(json_fields& x) {
  return needed_user(x, "uid");
}

std::vector<std::string> parse_names(json_fields& x) {
  return x.as_names();
}

void need_uids(json_fields& x, const std::vector<std::string>& uids) {
  x.refuse_if(uids.empty(), "at least one uid is needed");
}

std::vector<std::string> read_receivers(json_fields& x, std::string_view name) {
  auto res = x.names(name);
  x.refuse_if(std::ranges::any_of(res, is_guest),
              "a guest can only watch, and cannot be in " + std::string{name});
  return res;
}

} // namespace jindou::actors::http
