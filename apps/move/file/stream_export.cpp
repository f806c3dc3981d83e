#include "apps/move/file/stream_export.hpp"

#include "messages/system/numbers.hpp"

#include <initializer_list>
#include <utility>

namespace jindou::moving {

namespace {

json take_field(json& x, const char* name) {
  const auto i = x.find(name);
  if (i == x.end())
    return {};
  auto res = std::move(*i);
  x.erase(i);
  return res;
}

/// Removes fields that follow from others, or that describe only Stream's own
/// state. The table would name them as losses.
void drop_fields(json& x, std::initializer_list<const char*> names) {
  for (const auto* name : names)
    x.erase(name);
}

json item_of(const char* type, json x) {
  json res;
  res["type"] = type;
  res["data"] = std::move(x);
  return res;
}

} // namespace

bool is_exported_channel(const json& beginning) {
  return !beginning.contains("type")
         && (field(beginning, "channel").is_object()
             || field(beginning, "messages").is_array());
}

exported_channel::exported_channel(const json& beginning, import_tally& tally,
                                   std::function<void(const json&)> visit)
    : tally_(tally),
      visit_(std::move(visit)),
      type_(text_in(field(beginning, "channel"), "type")),
      id_(text_in(field(beginning, "channel"), "id")) {
  // If a long list of messages comes first, they name their channel.
  const auto& messages = field(beginning, "messages");
  if (!id_.empty() || !messages.is_array() || messages.empty())
    return;
  const auto both = text_in(messages.front(), "cid");
  type_ = both.substr(0, both.find(':'));
  id_ = both.substr(both.find(':') + 1);
}

void exported_channel::begin_list(std::string_view name) {
  lists_members_ = lists_members_ || name == "members";
}

bool exported_channel::add(std::string_view name, json x) {
  if (x.is_null() || name == "pinned_messages")
    return true;
  if (name != "channel" && name != "messages" && name != "members")
    tally_.leave_out("field " + shortened(std::string{name}));
  else if (!x.is_object())
    return false;
  else if (name == "channel")
    add_channel(std::move(x));
  else if (name == "members")
    add_member(std::move(x));
  else
    add_message(std::move(x));
  return true;
}

json exported_channel::own_item() const {
  auto res = channel_;
  // Stream omits a count of 0.
  if (lists_members_ && field(res, "member_count").is_null())
    res["member_count"] = "0";
  return item_of("channel", std::move(res));
}

json exported_channel::id_of_user(json user) {
  if (!user.is_object())
    return user;
  auto res = field(user, "id");
  drop_fields(user, {"created_at", "updated_at", "last_active",
                     "last_engaged_at", "online"});
  visit_(item_of("user", std::move(user)));
  return res;
}

json exported_channel::take_user(json& x, const char* name,
                                 const char* name_of_id) {
  auto id = take_field(x, name_of_id);
  auto user = take_field(x, name);
  return user.is_null() ? id : id_of_user(std::move(user));
}

void exported_channel::visit_in_channel(const char* type, json x) {
  x["channel_type"] = type_;
  x["channel_id"] = id_;
  visit_(item_of(type, std::move(x)));
}

void exported_channel::add_channel(json x) {
  x["created_by"] = take_user(x, "created_by", "created_by_id");
  drop_fields(x, {"cid", "config", "created_at", "updated_at", "members",
                  "last_message_at", "message_count", "own_capabilities",
                  "truncated_by"});
  channel_ = std::move(x);
}

void exported_channel::add_member(json x) {
  x["user_id"] = take_user(x, "user", "user_id");
  // `role` is the older form of `channel_role`.
  if (auto role = take_field(x, "role"); text_in(x, "channel_role").empty())
    x["channel_role"] = std::move(role);
  drop_fields(x, {"status", "created_at", "updated_at"});
  visit_in_channel("member", std::move(x));
}

void exported_channel::add_message(json x) {
  if (const auto type = text_in(x, "type");
      type == "ephemeral" || type == "error")
    return tally_.leave_out("messages that only some members may see");
  x["user"] = take_user(x, "user", "user_id");
  x["pinned_by_id"] = take_user(x, "pinned_by", "pinned_by_id");
  if (field(x, "pinned_at").is_null())
    x.erase("pinned_by_id");
  auto mentioned = json::array();
  for (auto& user : take_field(x, "mentioned_users"))
    mentioned.push_back(id_of_user(std::move(user)));
  x["mentioned_users_ids"] = std::move(mentioned);
  add_reactions(x);
  drop_fields(x, {"cid", "html", "updated_at", "pinned", "quoted_message",
                  "member", "own_reactions", "reaction_scores",
                  "reaction_groups", "reply_count", "deleted_reply_count",
                  "thread_participants", "show_in_channel"});
  visit_in_channel("message", std::move(x));
}

/// Stream lists only the newest reactions, and counts all.
void exported_channel::add_reactions(json& message) {
  std::uint64_t count = 0;
  for (const auto& x : take_field(message, "reaction_counts"))
    if (x.is_string())
      count += parse_number<std::uint32_t>(x.get<std::string>()).value_or(0);
  message["reaction_count"] = std::to_string(count);
  for (auto& x : take_field(message, "latest_reactions")) {
    if (x.is_object()) {
      x["user_id"] = take_user(x, "user", "user_id");
      x["message_id"] = field(message, "id");
      drop_fields(x, {"score", "updated_at"});
    }
    visit_(item_of("reaction", std::move(x)));
  }
}

} // namespace jindou::moving
