#include "actors/inspection/user_events/stored_causes.hpp"

#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/port/merged_table.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/node_api/policy_reads.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/services/push_notifications/push_rules.hpp"
#include "actors/services/push_notifications/root_authors.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::inspection {

std::optional<asked_message> asked_message_of(const request& asked,
                                              const table& answer) {
  std::string uid{read_uid(asked.arguments[2])};
  const auto channel = read_channel_name(asked.arguments[0], uid);
  const auto seq = decimal_in(fact_in(answer, "seq"));
  if (answer.end != outcome::ok || !channel || !seq)
    return std::nullopt;
  return asked_message{*channel, std::move(uid), *seq};
}

waiting<std::string_view> cause_in_message(shell_call& call, asked_message x) {
  const history_range range{x.channel, x.seq, x.seq, 1};
  const auto found = co_await read_applied(call, range);
  if (!found || found->messages.empty())
    co_return "";
  const auto& message = found->messages.front().body;
  if (message.from_uid == x.uid)
    co_return "own_message";
  co_return device_push::can_cause_push(x.channel, message) ? ""
                                                            : "not_pushable";
}

waiting<std::string_view> cause_in_store(shell_call& call, asked_message x) {
  access_case own{x.uid, x.channel};
  const auto alerts = co_await ask_policy(call, own, policy::action::get_alerts,
                                          *call.of.config);
  if (alerts && alerts->why.cause == rejection_cause::observer)
    co_return "observer";
  fetch_push_facts query;
  query.questions.push_back({x.uid, x.channel});
  const auto facts = co_await call.read(std::move(query));
  if (facts && facts->front().error == errc::none
      && (!facts->front().may_read || x.seq <= facts->front().joined_after))
    co_return "not_member";
  history_range range{x.channel, x.seq, x.seq, 1};
  range.with_deleted = true;
  const auto found = co_await read_applied(call, range);
  if (!found || found->messages.empty())
    co_return "";
  if (found->messages.front().deleted)
    co_return "recalled";
  auto arrival = device_push::arrival_of(x.channel, found->messages.front());
  co_await device_push::add_root_authors(call, std::span(&arrival, 1));
  const auto is_left_out
    = own.facts.member.member_count > call.of.config->push.members_max
      && std::ranges::count(arrival.mentions, x.uid) == 0;
  co_return is_left_out ? "large_group" : "";
}

} // namespace jindou::actors::inspection
