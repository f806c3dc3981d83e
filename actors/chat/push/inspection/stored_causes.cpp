#include "actors/chat/push/inspection/stored_causes.hpp"

#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/push/service/push_rules.hpp"
#include "actors/chat/push/service/receivers/reply_receivers.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/port/merged_table.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/node_api/access/policy_reads.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/chat/conversations/alert_tables.hpp"
#include "messages/system/numbers.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace jindou::actors::inspection {

std::optional<asked_message> asked_message_of(const request& asked,
                                              const table& answer) {
  std::string uid{read_uid(asked.arguments[2])};
  const auto channel = read_channel_name(asked.arguments[0], uid);
  const auto seq = parse_number<std::uint64_t>(fact_in(answer, "seq"));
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

waiting<std::string_view> cause_in_store(shell_call& call, asked_message x,
                                         bool with_posts) {
  access_case own{x.uid, x.channel};
  const auto alerts = co_await ask_policy(call, own, policy::action::get_alerts,
                                          *call.of.config);
  if (alerts && alerts->why.cause == rejection_cause::observer)
    co_return "observer";
  fetch_push_facts query;
  query.questions.push_back({x.uid, x.channel, {{x.seq, {}}}});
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
  co_await device_push::add_reply_receivers(call, std::span(&arrival, 1));
  if (std::ranges::count(arrival.mentions, x.uid) != 0)
    co_return "";
  if (arrival.is_quiet)
    co_return "quiet_press";
  const auto& group = own.facts.member;
  if (with_posts && (group.flags & command::channel_flags::read_only) != 0)
    co_return "";
  co_return group.member_count > call.of.config->push.members_max
    ? "large_group"
    : "";
}

waiting<table> with_announcement(shell_call& call, table res) {
  using keyed::alert_row;
  constexpr std::array<std::pair<const char*, const char*>, 4> causes{{
    {"", ""},
    {"alert_observers", "The back end has turned alert_observers on"},
    {"new_observer", "The back end has added this observer while "
                     "alert_observers was on, or has used alert_again"},
    {"assignment", "The back end has added this member with unread"},
  }};
  const auto x = asked_message_of(call.asked, res);
  if (!x || x->channel.type != channel_type::group)
    co_return res;
  const auto group = co_await read_member_facts(call, x->channel, x->uid);
  if (group && group->observer && group->alerts_observers())
    res.notes.emplace_back("The user observes the group. It has "
                           "alert_observers, so the user is notified like a "
                           "member.");
  const auto found = co_await call.find<alert_row>(x->channel, x->uid);
  if (!found || !*found)
    co_return res;
  const auto& row = **found;
  if (x->seq > row.last_seq)
    co_return res;
  const auto& [word, sentence] = causes.at(static_cast<std::size_t>(row.cause));
  res.facts.push_back({"announced_by", word});
  res.facts.push_back(
    {"announced_at", std::to_string(row.announced_ms), kind::time});
  res.notes.push_back(std::string{sentence}
                      + ". That announces the earlier unread messages with one "
                        "push and one reminder, unless the user was alerted to "
                        "them before.");
  co_return res;
}

} // namespace jindou::actors::inspection
