#include "actors/chat/conversations/api/misnamed_chats.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/history/retention.hpp"

#include <spdlog/fmt/fmt.h>

#include <optional>
#include <string>
#include <utility>

// The endpoints that manage retention policies and purge all messages of a
// channel.

namespace jindou::actors::http {

namespace {

/// A new retention policy for one channel, or for all channels of a type if the
/// channel id is empty. A request without `policy` clears the policy.
struct policy_request {
  channel_key of;
  std::optional<retention_policy> policy = {};
};

/// Parses whether a request is for one channel or for a whole channel type. A
/// whole type requires `all_channels`, because a forgotten `channel_id` must
/// not delete the messages of all channels.
policy_request parse_policy_scope(json_fields& x) {
  if (!x.flag("all_channels"))
    return {read_channel_of_user(x)};
  auto type = read_channel(x);
  x.refuse_if(type.type == 0, "channel_type must not be 0");
  x.refuse_if(!type.id.empty(), "all_channels goes without channel_id");
  return {std::move(type)};
}

policy_request parse_changed_scope(json_fields& x) {
  auto res = parse_policy_scope(x);
  need_own_chat(x, res.of);
  return res;
}

policy_request parse_policy(json_fields& x) {
  auto res = parse_changed_scope(x);
  res.policy
    = {static_cast<std::uint32_t>(x.number("max_age", 0, UINT32_MAX)),
       static_cast<std::uint32_t>(x.number("max_count", 0, UINT32_MAX))};
  // Require at least one field. Otherwise a misspelled field name would remove
  // all limits.
  constexpr std::size_t digits_max = 20;
  x.refuse_if(x.json("max_age", digits_max).empty()
                && x.json("max_count", digits_max).empty(),
              "max_age or max_count must be given; 0 means no bound");
  return res;
}

std::string scope_in_words(const channel_key& x) {
  auto type = std::to_string(x.type);
  return x.id.empty() ? "channel type " + type
                      : "channel " + x.id + " (type " + type + ')';
}

/// Proposes `last` only after all of `first` is applied. A caller who sees the
/// effect of `last` then knows that an interrupted call was complete.
waiting<result<applied_list>>
propose_in_order(http_call& call, proposal_list first, proposal_list last) {
  // A group without a leader must not leave the other groups changed.
  CO_TRY(co_await call.catch_up(last.owners()));
  CO_TRY(co_await call.propose_all(std::move(first)));
  co_return co_await call.propose_all(std::move(last));
}

auto put_policy(http_call& call, const policy_request& x) {
  call.order
    = x.policy
        ? fmt::format("set retention to max_age {} and max_count {} for ",
                      x.policy->age_s_max, x.policy->count_max)
        : "clear the retention policy of ";
  call.order += scope_in_words(x.of);
  call.order_names = {x.of};
  const command::any put{
    command::control_put{policy_name(x.of), policy_value(x.policy)}};
  // /retention/get reads this group, also for a whole channel type.
  const auto shown = data_owner::channel(x.of);
  proposal_list others;
  proposal_list last;
  for (const auto group : x.of.id.empty() ? call.data_groups() : data_owners{})
    if (call.group_of(group) != call.group_of(shown))
      others.add(group, put);
  last.add(shown, put);
  return propose_in_order(call, std::move(others), std::move(last));
}

waiting<result<std::string>> show_policy(http_call& call, policy_request x) {
  fetch_retention question{std::move(x.of), {}};
  CO_TRY(found, co_await call.read(std::move(question)));
  auto policy = found.policy().value_or(policy_of(*call.options.config));
  const auto* inherited = found.of_type ? "type" : "options";
  co_return json_object{}
    .number("max_age", policy.age_s_max)
    .number("max_count", policy.count_max)
    .text("source", found.own ? "channel" : inherited)
    .number("hidden_to_seq", found.hidden_to)
    .number("removed_to_seq", found.removed_to)
    .end();
}

waiting<result<applied_list>> purge_channel(http_call& call, channel_key x) {
  call.order = "purge " + scope_in_words(x);
  call.order_names = {x};
  auto purge = [&call](const channel_key& channel, proposal_list& to) {
    to.add(channel, command::messages_hide{channel, 0, {}});
    // Each node checks its own replica before it retries a RECV.
    call.note_change(data_owner::channel(channel));
  };
  proposal_list commands;
  proposal_list messages;
  if (!is_command_channel(x.id))
    purge({x.type, command_channel_id(x.id)}, commands);
  CO_TRY(misnamed, co_await find_misnamed_chats(call, x));
  for (const auto& channel : misnamed)
    purge(channel, messages);
  purge(x, messages);
  co_return co_await propose_in_order(call, std::move(commands),
                                      std::move(messages));
}

} // namespace

std::span<const route> retention_routes() {
  static constexpr route rows[]{
    route::write("/retention/set", steps<parse_policy, put_policy, ok_json>)
      .with_reader(),
    route::write("/retention/clear",
                 steps<parse_changed_scope, put_policy, ok_json>)
      .with_reader(),
    route::read("/retention/get", steps<parse_policy_scope, show_policy>)
      .with_reader(),
    route::write("/channel/purge",
                 steps<read_purged_channel, purge_channel, ok_json>)
      .with_reader(),
  };
  return rows;
}

} // namespace jindou::actors::http
