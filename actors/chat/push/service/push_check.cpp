#include "actors/chat/push/service/push_check.hpp"

#include "actors/chat/conversations/badge_walk.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/push/service/providers/push_devices.hpp"
#include "actors/chat/push/service/updates/update_rules.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/chat/search/search_payload.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

namespace jindou::actors::device_push {

namespace {

/// A ticket with its notes is one chat.
std::uint32_t badge_for(const std::vector<channel_key>& counted) {
  auto res = static_cast<std::uint32_t>(counted.size());
  for (const auto& x : counted)
    if (const auto id = ticket_of_notes(x);
        !id.empty()
        && std::ranges::binary_search(counted,
                                      channel_key{x.type, std::string{id}}))
      --res;
  return res;
}

void keep_providers_on(const push_services& services,
                       std::vector<push_registration>& all) {
  std::erase_if(all, [&services](const push_registration& x) {
    return !services.is_on[static_cast<std::size_t>(x.provider)];
  });
}

/// A retry causes an event also without a device, so it needs the facts about
/// erasures.
push_question question_about(const chat_push& x) {
  push_question res{.uid = x.uid,
                    .channel = x.channel,
                    .with_count = x.shown && x.shown->counted,
                    .with_registrations = true,
                    .needs_registration = !x.is_retry()};
  res.items.reserve(x.all.size());
  for (const auto& one : x.all)
    res.items.push_back(
      {one.message->seq, one.message->from_uid, one.message->is_reaction});
  return res;
}

/// Runs the steps of a check. Each step keeps only the pushes that can still
/// be sent, so most users without a device cost one lookup.
class push_checker {
public:
  push_checker(const push_services& services, std::vector<checked_push>& all)
      : services_(services), call_(services.call()) {
    for (auto& x : all)
      if (!x.push.all.empty())
        open_.push_back(&x);
  }

  waiting<void> run() {
    if (!open_.empty())
      co_await add_decisions();
    if (!open_.empty())
      co_await keep_current_devices();
    if (!open_.empty())
      co_await add_contents();
    if (!open_.empty())
      co_await add_badges();
  }

private:
  using message_key = std::pair<channel_key, message_seq>;

  /// What the receivers of one message share. Nothing if it cannot be read.
  using current_messages
    = std::map<message_key, std::optional<current_message>>;

  /// The chats that count for each user. It lacks a user whose read has failed.
  using badge_map = std::map<std::string, decltype(push_effect::counted)>;

  static const push_message& chosen_in(const checked_push& x) {
    return *x.push.all[*x.decision.chosen].message;
  }

  static void fail(checked_push& x) {
    x.failed = true;
    x.decision.chosen.reset();
  }

  /// An update stays, so that the feed can forget its push.
  static void skip_without_device(checked_push& x) {
    x.decision.chosen.reset();
    if (x.push.shown)
      return;
    for (auto& one : std::exchange(x.push.all, {}))
      x.decision.skipped.emplace_back(std::move(one), skip_cause::no_device);
  }

  void fail_all() {
    for (auto* x : std::exchange(open_, {}))
      fail(*x);
  }

  void keep_chosen() {
    std::erase_if(open_, [](const auto* x) { return !x->decision.chosen; });
  }

  void add_decision(checked_push& x, push_time now) const;
  waiting<void> add_decisions();
  waiting<void> keep_current_devices();
  waiting<current_messages> read_messages();
  waiting<std::optional<current_message>> current_of(channel_key channel,
                                                     history found);
  static void add_ring(checked_push& x, const current_message& now,
                       const push_texts& texts);
  void add_update(checked_push& x, const current_message& now,
                  const push_texts& texts) const;
  waiting<void> add_contents();
  waiting<void> read_counted(std::vector<badge_walk> all, badge_map& to);
  waiting<void> add_badges();

  const push_services& services_;
  node_call call_;
  std::vector<checked_push*> open_;
};

void push_checker::add_decision(checked_push& x, push_time now) const {
  x.devices = std::move(x.facts.registrations);
  keep_providers_on(services_, x.devices);
  if (const auto& id = x.push.device; !id.empty())
    std::erase_if(x.devices, [&id](const auto& y) { return y.id != id; });
  if (x.facts.error != errc::none)
    fail(x);
  else if (x.devices.empty() && !(x.push.is_retry() && x.facts.erased))
    skip_without_device(x);
  else if (x.push.shown)
    x.decision.chosen = 0;
  else
    x.decision = decide(x.push, x.facts, now);
}

waiting<void> push_checker::add_decisions() {
  constexpr auto per_query = fetch_push_facts::questions_max;
  std::vector<fetch_push_facts> queries;
  for (const auto* x : open_) {
    if (queries.empty() || queries.back().questions.size() == per_query)
      queries.emplace_back();
    queries.back().questions.push_back(question_about(x->push));
  }
  auto found = co_await call_.read_all(std::move(queries));
  if (!std::ranges::all_of(found,
                           [](const auto& x) { return static_cast<bool>(x); }))
    co_return fail_all();
  const auto now = services_.now();
  for (std::size_t i = 0; i < open_.size(); ++i) {
    auto& x = *open_[i];
    x.facts = std::move((*found[i / per_query])[i % per_query]);
    add_decision(x, now);
  }
  keep_chosen();
}

/// Only the registrations say which Raft groups know the owners of the tokens.
/// So these need their own barriers and queries.
waiting<void> push_checker::keep_current_devices() {
  std::vector<std::vector<push_registration>> stored;
  stored.reserve(open_.size());
  for (auto* x : open_)
    stored.push_back(std::exchange(x->devices, {}));
  const auto now = static_cast<std::uint64_t>(services_.feeds.now_ms());
  auto found = co_await current_registrations(call_, std::move(stored), now);
  if (!found)
    co_return fail_all();
  for (std::size_t i = 0; i < open_.size(); ++i) {
    auto& x = *open_[i];
    x.devices = std::move((*found)[i]);
    if (x.devices.empty())
      skip_without_device(x);
  }
  keep_chosen();
}

/// Reads each chosen message once, as it is now.
waiting<push_checker::current_messages> push_checker::read_messages() {
  current_messages res;
  for (const auto* x : open_)
    res.try_emplace({x->push.channel, chosen_in(*x).seq});
  std::vector<history_range> ranges;
  ranges.reserve(res.size());
  for (const auto& [key, x] : res)
    ranges.push_back({key.first, key.second, key.second, 1});
  for (auto& x : ranges)
    x.with_deleted = true;
  auto found = co_await read_applied_all(call_, ranges);
  auto page = found.begin();
  for (auto& [key, x] : res)
    if (auto& one = *page++)
      x = co_await current_of(key.first, *std::move(one));
  co_return res;
}

waiting<std::optional<current_message>>
push_checker::current_of(channel_key channel, history found) {
  if (found.messages.empty())
    co_return current_message{skip_cause::expired};
  const auto& x = found.messages.front();
  current_message res{{}, std::string{x.body.from_uid}};
  // Clients hide an expired message also without `retention.expire-on`.
  const auto end_ms = x.time + (std::uint64_t{x.body.expire} * 1'000);
  if (x.deleted)
    res.gone = skip_cause::recalled;
  else if (x.body.expire != 0
           && std::cmp_less_equal(end_ms, services_.feeds.now_ms()))
    res.gone = skip_cause::expired;
  if (res.gone || !services_.feeds.config->push.preview_on)
    co_return res;
  std::vector<stream_state> streams;
  if (search::has_streams(x.body)) {
    auto query = streams_query(channel, x.seq, x.body.client_msg_no);
    auto all = co_await call_.read_local(std::move(query));
    if (!all)
      co_return std::nullopt;
    streams = std::move(all->front());
  }
  res.preview = plain_preview_of(x.body.payload, streams);
  co_return res;
}

/// If the chosen message is gone, the older ones stay for the next check.
void push_checker::add_ring(checked_push& x, const current_message& now,
                            const push_texts& texts) {
  const auto at = x.push.all.begin()
                  + static_cast<std::ptrdiff_t>(x.decision.chosen.value_or(0));
  if (!now.gone) {
    x.what = content_of(*at->message, x.push.uid, texts, at->is_mention());
    return;
  }
  x.decision.skipped.emplace_back(std::move(*at), *now.gone);
  x.push.all.erase(at);
  x.decision.chosen.reset();
}

void push_checker::add_update(checked_push& x, const current_message& now,
                              const push_texts& texts) const {
  using providers::push_kind;
  const auto& to = x.devices.front();
  x.what = update_content_of(x.push, x.facts, now, texts);
  if (providers::takes(to, push_kind::replace)
      && needs_replacement(x.push, x.facts, now, services_.feeds.now_ms()))
    x.what.kind = push_kind::replace;
  else if (providers::takes(to, push_kind::badge) && x.push.shown
           && x.push.shown->counted && !x.facts.counts)
    x.what.kind = push_kind::badge;
  else
    x.decision.chosen.reset();
}

waiting<void> push_checker::add_contents() {
  std::vector<channel_key> named;
  for (const auto* x : open_) {
    named.push_back(x->push.channel);
    named.push_back({channel_type::person, chosen_in(*x).from_uid});
  }
  // The message is read last, so that a recall has the shortest way.
  const auto profiles = co_await read_profiles(call_, std::move(named));
  if (!profiles)
    co_return fail_all();
  const auto messages = co_await read_messages();
  const auto preview_on = services_.feeds.config->push.preview_on;
  for (std::size_t i = 0; i < open_.size(); ++i) {
    auto& x = *open_[i];
    const auto& now = messages.at({x.push.channel, chosen_in(x).seq});
    if (!now) {
      fail(x);
      continue;
    }
    const push_texts texts{(*profiles)[2 * i].name,
                           (*profiles)[(2 * i) + 1].name, now->preview,
                           preview_on ? x.decision.emoji : ""};
    x.effect.preview = digest_of(now->preview);
    if (x.push.shown)
      add_update(x, *now, texts);
    else
      add_ring(x, *now, texts);
  }
  keep_chosen();
}

/// The pages of a user are read one after the other, so that a SEND waits for
/// about one page.
waiting<void> push_checker::read_counted(std::vector<badge_walk> all,
                                         badge_map& to) {
  while (!all.empty()) {
    std::vector<fetch_badge_page> queries;
    queries.reserve(all.size());
    for (const auto& x : all)
      queries.push_back(x.query());
    call_.renew_deadline();
    auto pages = co_await call_.read_all(std::move(queries));
    auto next_page = pages.begin();
    for (auto& x : std::exchange(all, {})) {
      auto& page = *next_page++;
      if (!page)
        continue;
      if (x.add(*std::move(page)))
        to[x.query().uid]
          = std::make_shared<std::vector<channel_key>>(counted_among(x.take()));
      else
        all.push_back(std::move(x));
    }
  }
}

/// Web Push has no badge.
waiting<void> push_checker::add_badges() {
  std::erase_if(open_, [](const auto* x) {
    return std::ranges::all_of(x->devices, [](const auto& y) {
      return y.provider == push_provider::webpush;
    });
  });
  std::set<std::string> uids;
  for (const auto* x : open_)
    uids.insert(x->push.uid);
  badge_map of_user;
  for (auto uid = uids.begin(); uid != uids.end();) {
    std::vector<badge_walk> some;
    for (; uid != uids.end() && some.size() < services_.parallel_reads; ++uid)
      some.emplace_back(*uid, services_.long_lists);
    co_await read_counted(std::move(some), of_user);
  }
  for (auto* x : open_) {
    const auto& counted = x->effect.counted = of_user[x->push.uid];
    if (counted)
      x->what.badge = badge_for(*counted);
    else
      fail(*x);
  }
}

} // namespace

waiting<result<std::vector<std::vector<push_registration>>>>
read_usable_devices(const push_services& services, node_call& call,
                    std::vector<std::string> uids) {
  const auto now = static_cast<std::uint64_t>(services.feeds.now_ms());
  auto res = co_await read_registrations(call, std::move(uids), now);
  if (res)
    for (auto& all : *res)
      keep_providers_on(services, all);
  co_return res;
}

fetch_streams streams_query(const channel_key& channel, message_seq seq,
                            std::string_view client_msg_no) {
  return {channel, {std::string{client_msg_no}}, {}, {seq}};
}

waiting<void> check_pushes(const push_services& services,
                           std::vector<checked_push>& all) {
  push_checker checker{services, all};
  co_await checker.run();
}

} // namespace jindou::actors::device_push
