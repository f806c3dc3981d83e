#include "actors/chat/push/service/receivers/announcements.hpp"

#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/push/service/receivers/reply_receivers.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <ranges>
#include <utility>

namespace jindou::actors::device_push {

namespace {

/// An announcement has one of so many of the newest messages.
constexpr std::uint32_t announced_messages_max = 100;

/// The receiver can be the newest sender, or can have blocked that one.
constexpr std::size_t senders_per_author_kind = 3;

/// The best is last. The back end also sends in the name of a person, but a bot
/// is mostly no member, or streams its answer.
enum class author_kind : std::uint8_t {
  press,
  program,
  member_by_back_end,
  client,
};

struct announced_candidate {
  arrival what;
  author_kind author = author_kind::program;

  const push_message& message() const {
    return *what.push.message;
  }
};

using announced_candidates = std::vector<announced_candidate>;

author_kind author_of(const arrival& x) {
  const auto& message = *x.push.message;
  if (x.is_press)
    return author_kind::press;
  if (!message.streamed_as.empty())
    return author_kind::program;
  return message.is_from_back_end ? author_kind::member_by_back_end
                                  : author_kind::client;
}

/// Returns the newest message of a few senders of each kind, newest first.
announced_candidates candidates_in(const channel_key& group,
                                   const history& found) {
  announced_candidates res;
  std::array<std::size_t, 4> counts{};
  for (const auto& x : std::views::reverse(found.messages)) {
    if (!can_cause_push(group, x.body))
      continue;
    announced_candidate one{arrival_of(group, x)};
    one.author = author_of(one.what);
    one.what.is_group_reply = one.what.is_press;
    const auto is_same = [&one](const announced_candidate& y) {
      return y.author == one.author
             && y.message().from_uid == one.message().from_uid;
    };
    if (std::ranges::none_of(res, is_same)
        && counts.at(static_cast<std::size_t>(one.author))++
             < senders_per_author_kind)
      res.push_back(std::move(one));
  }
  return res;
}

/// Completes the candidates, and puts the best first.
waiting<void> rank_candidates(node_call& call, announced_candidates& all) {
  for (auto& x : all) {
    co_await add_reply_receivers(call, std::span(&x.what, 1));
    if (x.author != author_kind::member_by_back_end)
      continue;
    const auto sender = co_await read_member_facts(call, x.message().channel,
                                                   x.message().from_uid);
    if (!sender || !sender->subscribed)
      x.author = author_kind::program;
  }
  std::ranges::stable_sort(all, std::ranges::greater{},
                           &announced_candidate::author);
}

/// Returns the last message that must not be announced again.
message_seq covered_to(const keyed::alert_row& x, const history& found,
                       repeat_rule rule) {
  const auto& period = x.earlier;
  auto since_ms = period.from_ms;
  for (const auto& one : found.messages)
    if (one.seq <= period.last_seq)
      since_ms = std::max(since_ms, one.time);
  const auto time_until = [since_ms](std::uint64_t end_ms) {
    return static_cast<std::int64_t>(end_ms - std::min(end_ms, since_ms));
  };
  return time_until(period.until_ms) >= rule.delay_ms
             && time_until(x.announced_ms) >= rule.remembered_ms
           ? period.last_seq
           : 0;
}

/// The result lacks the facts that cannot be read.
waiting<std::vector<std::optional<push_facts>>>
read_receivers(node_call& call, std::span<const logged_announcement> all,
               const announced_candidates& candidates) {
  constexpr auto per_query = fetch_push_facts::questions_max;
  std::vector<push_question::item> items;
  items.reserve(candidates.size());
  for (const auto& x : candidates)
    items.push_back({x.message().seq, x.message().from_uid});
  std::vector<fetch_push_facts> queries((all.size() + per_query - 1)
                                        / per_query);
  for (std::size_t i = 0; i < all.size(); ++i)
    queries[i / per_query].questions.push_back(
      {all[i].what.uid, all[i].what.channel, items});
  auto found = co_await call.read_all(std::move(queries));
  std::vector<std::optional<push_facts>> res(all.size());
  for (std::size_t i = 0; i < all.size(); ++i)
    if (auto& some = found[i / per_query];
        some && (*some)[i % per_query].error == errc::none)
      res[i] = std::move((*some)[i % per_query]);
  co_return res;
}

/// The facts can be outdated, so they only choose among the messages. The check
/// of each attempt decides whether the user may get the result.
const announced_candidate*
choose_announced(const keyed::alert_row& x, const announced_candidates& all,
                 const std::optional<push_facts>& facts, message_seq covered) {
  const announced_candidate* res = nullptr;
  auto best = -1;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto& one = all[i].what;
    const auto& message = *one.push.message;
    if (message.seq <= covered || message.from_uid == x.uid
        || (one.is_quiet && std::ranges::count(one.mentions, x.uid) == 0))
      continue;
    const auto passes
      = !facts
        || !objection_to_push(one.push, *facts, facts->items[i],
                              static_cast<std::int64_t>(x.announced_ms));
    const auto worth
      = (passes ? 2 : 0) + (message.seq > x.earlier.last_seq ? 1 : 0);
    if (worth > best) {
      best = worth;
      res = &all[i];
    }
  }
  return res;
}

arrival announced_arrival(const keyed::alert_row& x, const arrival& of,
                          message_seq covered) {
  auto message = std::make_shared<push_message>(*of.push.message);
  message->sent_ms = static_cast<std::int64_t>(x.announced_ms);
  message->announced = x.cause;
  arrival res{{.message = std::move(message), .first_seq = covered + 1}};
  if (std::ranges::count(of.mentions, x.uid) != 0)
    res.mentions.push_back(x.uid);
  res.members
    = std::make_shared<const std::vector<list_member>>(1, list_member{x.uid});
  return res;
}

} // namespace

waiting<result<std::vector<arrival>>>
read_announced(node_call& call, std::span<const logged_announcement> all,
               repeat_rule rule) {
  const auto& first = all.front().what;
  history_range range{first.channel, 1, first.last_seq, announced_messages_max};
  CO_TRY(found, co_await read_what_fits(call, range, read_applied));
  std::vector<arrival> res;
  auto candidates = candidates_in(first.channel, found);
  if (candidates.empty())
    co_return res;
  co_await rank_candidates(call, candidates);
  const auto facts = co_await read_receivers(call, all, candidates);
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto& x = all[i].what;
    const auto covered = covered_to(x, found, rule);
    if (const auto* chosen = choose_announced(x, candidates, facts[i], covered))
      res.push_back(announced_arrival(x, chosen->what, covered));
  }
  co_return res;
}

} // namespace jindou::actors::device_push
