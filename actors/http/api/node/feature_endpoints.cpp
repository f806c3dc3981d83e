#include "actors/basics/moderation/back_end_types.hpp"
#include "actors/basics/moderation/send_rules.hpp"
#include "actors/chat/invites/api/invite_rules.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/chat/groups/group_line_type.hpp"
#include "messages/chat/threads/card.hpp"
#include "messages/policy/number_ranges.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

// Lets an app learn which features are on, so that it need not try them.

namespace jindou::actors::http {

namespace {

/// A SEND to another type gets reason 11, which has many causes. With this
/// list, an app can name the right one.
void add_channel_types(json_object& to, const moderation::send_options& rules) {
  if (rules.channel_types.empty())
    return;
  std::vector<unsigned> allowed;
  for (unsigned type = 0; type <= UINT8_MAX; ++type)
    if (moderation::allows_channel_type(rules, static_cast<std::uint8_t>(type)))
      allowed.push_back(type);
  to.array("channel_types", allowed,
           [](unsigned type) { return std::to_string(type); });
}

/// Adds the features that no option turns off.
void add_fixed_features(json_object& to) {
  for (const auto* name :
       {"card_versions", "catch_up",       "chats_by_id", "drafts",
        "edits",         "final_messages", "group_roles", "inbox_marks",
        "keep_unread",   "marks",          "once",        "only_contacts_add",
        "pins",          "pressable_by",   "privacy",     "profiles",
        "reactions",     "stream_stop",    "team_inbox",  "threads"})
    to.number(name, 1);
}

/// A client can trust a card or a line only if no user can send its type.
void add_cards_and_lines(json_object& to, const http_call& call) {
  const auto if_reserved = [&config = *call.options.config](auto type) {
    return moderation::is_trusted_type(config, type)
               || moderation::lists_number(config.moderation.reserved_types,
                                           type)
             ? 1U
             : 0U;
  };
  to.number("cards", if_reserved(card_type))
    .number("lines", if_reserved(group_line_type));
}

std::int64_t seconds_rounded_up(std::chrono::nanoseconds x) {
  return std::chrono::ceil<std::chrono::seconds>(x).count();
}

std::string features_json(const http_call& call) {
  const auto& config = call.options.config;
  const auto bit = [](bool on) { return on ? 1U : 0U; };
  json_object res;
  // A client cannot read its uid from a JWT, because it does not know the
  // claim.
  if (call.caller.is_user())
    res.text("uid", call.caller.user().uid);
  add_channel_types(res, config->moderation);
  add_fixed_features(res);
  add_cards_and_lines(res, call);
  return res.number("blocks", bit(config->moderation.on))
    .number("closed", bit(config->client_api.closed_on))
    .number("edit_age_seconds", seconds_rounded_up(config->client_api.edit_age))
    .number("files", bit(file_store_of(config->files) != file_store::none))
    .number("group_controls", bit(config->client_api.groups_on))
    .number("groups", bit(config->client_api.groups_on))
    .text("history", config->client_api.history)
    .number("invites", bit(users_make_invites(*config)))
    .number("member_lists", bit(config->client_api.member_lists_on))
    .number("presence", bit(config->client_api.watches_max != 0))
    .number("receipt_members_max", config->receipts.members_max)
    .number("rename", bit(config->client_api.rename_on))
    .number("reports", bit(config->moderation.on))
    .number("search", bit(config->search.on))
    .number("uploaded_logos_only", bit(config->moderation.on))
    .end();
}

waiting<api_result> describe_features(http_call& call) {
  co_return http_answer{200, features_json(call)};
}

} // namespace

std::span<const route> feature_routes() {
  static constexpr route rows[]{
    route::read("/features", describe_features)
      .also_for_guests()
      .for_users(policy::action::own_data),
  };
  return rows;
}

} // namespace jindou::actors::http
