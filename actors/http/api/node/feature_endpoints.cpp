#include "actors/basics/moderation/back_end_types.hpp"
#include "actors/basics/moderation/send_rules.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/policy/number_ranges.hpp"
#include "messages/threads/card.hpp"
#include "messages/users/group_line_type.hpp"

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

/// Adds the features that need only feature level 6.
void add_sixth_level(json_object& to, const node_functions& node) {
  const auto has_level = node.has_level(sixth_feature_level) ? 1U : 0U;
  for (const auto* name :
       {"group_roles", "inbox_marks", "keep_unread", "once", "pins"})
    to.number(name, has_level);
}

/// Adds the features that need only feature level 9.
void add_ninth_level(json_object& to, const node_functions& node) {
  const auto has_level = node.has_level(ninth_feature_level) ? 1U : 0U;
  for (const auto* name : {"final_messages", "pressable_by"})
    to.number(name, has_level);
}

/// A client can trust a card or a line only if no user can send its type.
void add_cards_and_threads(json_object& to, const http_call& call) {
  const auto on = call.options.node.has_level(seventh_feature_level) ? 1U : 0U;
  const auto if_reserved = [on, &config = *call.options.config](auto type) {
    return moderation::is_trusted_type(config, type)
               || moderation::lists_number(config.moderation.reserved_types,
                                           type)
             ? on
             : 0;
  };
  to.number("cards", if_reserved(card_type))
    .number("lines", if_reserved(group_line_type))
    .number("stream_stop", on)
    .number("threads", on)
    .number("card_versions",
            call.options.node.has_level(eighth_feature_level) ? 1U : 0U);
}

std::int64_t seconds_rounded_up(std::chrono::nanoseconds x) {
  return std::chrono::ceil<std::chrono::seconds>(x).count();
}

std::string features_json(const http_call& call) {
  const auto& config = call.options.config;
  const auto& level = call.options.node.has_level;
  const auto bit = [](bool on) { return on ? 1U : 0U; };
  const auto social = level(third_feature_level);
  const auto privacy = level(fourth_feature_level);
  json_object res;
  // A client cannot read its uid from a JWT, because it does not know the
  // claim.
  if (call.caller.is_user())
    res.text("uid", call.caller.user().uid);
  add_channel_types(res, config->moderation);
  add_sixth_level(res, call.options.node);
  add_ninth_level(res, call.options.node);
  add_cards_and_threads(res, call);
  return res.number("blocks", bit(privacy && config->moderation.on))
    .number("catch_up", bit(social))
    .number("chats_by_id", 1)
    .number("closed", bit(config->client_api.closed_on))
    .number("drafts", bit(social))
    .number("edits", bit(level(second_feature_level)))
    .number("edit_age_seconds", seconds_rounded_up(config->client_api.edit_age))
    .number("files", bit(file_store_of(config->files) != file_store::none))
    .number("group_controls", bit(privacy && config->client_api.groups_on))
    .number("groups", bit(social && config->client_api.groups_on))
    .text("history", config->client_api.history)
    .number("marks", bit(social))
    .number("member_lists", bit(config->client_api.member_lists_on))
    .number("only_contacts_add", bit(level(fifth_feature_level)))
    .number("presence", bit(social && config->client_api.watches_max != 0))
    .number("privacy", bit(privacy))
    .number("profiles", bit(social))
    .number("reactions", bit(social))
    .number("receipt_members_max", config->receipts.members_max)
    .number("rename", bit(social && config->client_api.rename_on))
    .number("reports", bit(privacy && config->moderation.on))
    .number("search", bit(config->search.on))
    .number("team_inbox", bit(level(eighth_feature_level)))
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
      .for_users(policy::action::own_data),
  };
  return rows;
}

} // namespace jindou::actors::http
