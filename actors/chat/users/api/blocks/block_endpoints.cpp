#include "actors/basics/control_state/system_accounts.hpp"
#include "actors/chat/files/api/logo_links.hpp"
#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/reports/api/report_filing.hpp"
#include "actors/chat/users/api/blocks/block_requests.hpp"
#include "actors/chat/users/api/hidden_profiles.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/tables/feature_rows.hpp"

#include <utility>
#include <vector>

// The endpoints with which users block other users and groups, and change their
// privacy settings.

namespace jindou::actors::http {

namespace {

result<void, api_error> need_blocks(const http_call& call) {
  if (!call.options.config->moderation.on)
    return moderation_off();
  return {};
}

/// A deny list does not apply to a system account.
waiting<result<void, api_error>> need_blockable(http_call& call,
                                                const std::string& uid) {
  CO_TRY(found,
         co_await read_member_facts(call, system_accounts::kept_in(), uid));
  if (uid == well_known::system_uid || found.allowed)
    co_return invalid_request("a system account cannot be blocked");
  co_return result<void, api_error>{};
}

json_response put_block(http_call& call, command::block_put x) {
  CO_TRY(need_blocks(call));
  if (x.blocked)
    CO_TRY(co_await need_blockable(call, x.target));
  call.note_change(data_owner::channel(x.channel()));
  channel_order order{x.channel(), event_type::channel_update, {}, {}};
  order.commands.emplace_back(x);
  const auto done = co_await call.ask_channel(std::move(order));
  if (const auto outcome = first_error(done); !outcome)
    co_return social_failure(call, outcome.error(),
                             "a user can block at most 1000 users");
  if (x.blocked && done->front().changed != 0) {
    call.options.counters->add(counter::blocks_added);
    co_await report_block(call, x.uid, x.target);
  }
  co_return ok_json();
}

std::string blocked_user_json(const std::string& uid,
                              const keyed::profile_row& profile,
                              const logo_links& links) {
  json_object res;
  res.text("uid", uid).text("name", profile.name).text("logo", profile.logo);
  links.add_to(res, {channel_type::person, uid});
  return res.end();
}

json_response list_blocks(http_call& call, own_page_request request) {
  CO_TRY(need_blocks(call));
  call.catch_up_ahead();
  fetch_members query{{channel_type::person, request.uid},
                      command::list::deny,
                      request.after,
                      request.limit + 1,
                      {}};
  CO_TRY(page, co_await call.read(std::move(query)));
  const auto more = page.size() > request.limit;
  if (more)
    page.pop_back();
  std::vector<wanted_profile> users;
  users.reserve(page.size());
  for (const auto& x : page)
    users.push_back(
      {{channel_type::person, x.uid},
       {channel_type::person, person_channel_id(request.uid, x.uid)}});
  CO_TRY(profiles, co_await read_visible_profiles(call, std::move(users)));
  auto next = profiles.begin();
  CO_TRY(links, co_await read_logo_links(call, profiles));
  auto json_of = [&](const list_member& x) {
    return blocked_user_json(x.uid, *next++, links);
  };
  co_return json_object{}
    .array("blocks", page, json_of)
    .number("more", more ? 1 : 0)
    .end();
}

/// It asks nothing about the group, so a stranger learns nothing from it.
json_response put_group_block(http_call& call, group_block_request x) {
  using keyed::blocked_group_row;
  command::any change = keyed::put_row(x.row);
  if (!x.blocked)
    change = keyed::drop_rows<blocked_group_row>(x.row.uid, x.row.channel);
  co_return co_await propose_change(call, data_owner::user(x.row.uid),
                                    std::move(change),
                                    "a user can block at most 1000 groups");
}

std::string blocked_group_json(const keyed::blocked_group_row& x) {
  return json_object{}
    .text("channel_id", x.channel.id)
    .number("channel_type", x.channel.type)
    .end();
}

json_response list_blocked_groups(http_call& call, own_page_request request) {
  using keyed::blocked_group_row;
  const channel_key last{channel_type::group, request.after};
  CO_TRY(found, co_await call.list(
                  keyed::rows_with<blocked_group_row>(request.uid).after(last),
                  request.limit + 1));
  const auto more = found.size() > request.limit;
  if (more)
    found.pop_back();
  co_return json_object{}
    .array("groups", found, blocked_group_json)
    .number("more", more ? 1 : 0)
    .end();
}

/// Returns a row with the defaults if the user has none.
template <class Row>
waiting<result<Row>> read_own_row(http_call& call, const std::string& uid) {
  CO_TRY(row, co_await call.find<Row>(uid));
  co_return std::move(row).value_or(Row{});
}

waiting<result<void>> store_privacy(http_call& call, const privacy_request& x) {
  std::vector<command::any> all;
  if (x.only_contacts_add)
    all.emplace_back(
      keyed::put_row(keyed::invitation_rule_row{x.uid, *x.only_contacts_add}));
  if (x.hide_read_marks) {
    // A mark reads this row without a barrier, on any node.
    call.note_change(data_owner::user(x.uid));
    all.emplace_back(
      keyed::put_row(keyed::privacy_row{x.uid, *x.hide_read_marks}));
  }
  if (all.empty())
    co_return result<void>{};
  co_return co_await propose_for(call, x.uid, std::move(all));
}

json_response put_privacy(http_call& call, privacy_request x) {
  CO_TRY(marks, co_await read_own_row<keyed::privacy_row>(call, x.uid));
  CO_TRY(rule, co_await read_own_row<keyed::invitation_rule_row>(call, x.uid));
  CO_TRY(co_await store_privacy(call, x));
  co_return json_object{}
    .number("hide_read_marks",
            x.hide_read_marks.value_or(marks.hide_read_marks) ? 1 : 0)
    .number("only_contacts_add",
            x.only_contacts_add.value_or(rule.only_contacts_add) ? 1 : 0)
    .end();
}

} // namespace

std::span<const route> block_routes() {
  static constexpr user_field block_fields[]{{"target_uid"}, {"blocked"}};
  static constexpr user_field group_block_fields[]{
    {"channel_id"}, {"channel_type"}, {"blocked"}};
  static constexpr user_field privacy_fields[]{{"hide_read_marks"},
                                               {"only_contacts_add"}};
  static constexpr route rows[]{
    route::write("/user/block", steps<parse_block, put_block>)
      .coded()
      .for_users(policy::action::own_data, block_fields)
      .failures(social_failure),
    route::read("/user/blocks", steps<parse_own_page, list_blocks>)
      .coded()
      .for_users(policy::action::own_data, own_page_fields)
      .failures(social_failure),
    route::write("/user/block_group", steps<parse_group_block, put_group_block>)
      .coded()
      .for_users(policy::action::own_chat_data, group_block_fields),
    route::read("/user/blocked_groups",
                steps<parse_own_page, list_blocked_groups>)
      .coded()
      .for_users(policy::action::own_data, own_page_fields)
      .failures(social_failure),
    route::write("/user/privacy", steps<parse_privacy, put_privacy>)
      .coded()
      .for_users(policy::action::own_data, privacy_fields)
      .failures(social_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
