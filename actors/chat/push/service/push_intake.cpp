#include "actors/chat/push/service/push_intake.hpp"

#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/push/service/push_check.hpp"
#include "actors/chat/push/service/receivers/announcements.hpp"
#include "actors/chat/push/service/receivers/reply_receivers.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/chat/search/search_payload.hpp"
#include "messages/policy/read_rule.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::device_push {

struct log_hold {
  log_hold(webhooks::log_window_ptr window, record::log_index entry)
      : in(std::move(window)), index(entry) {
    // nop
  }

  log_hold(const log_hold&) = delete;
  log_hold& operator=(const log_hold&) = delete;

  ~log_hold() {
    in->close(index);
  }

  webhooks::log_window_ptr in;
  record::log_index index;
};

namespace {

/// One step adds this many receivers, in about 2 ms. Then the webhooks can run.
constexpr std::size_t receivers_per_step = 2'000;

/// The streams of a message can have 2 MiB.
constexpr std::size_t streams_at_once = 16;

/// The number of reactions whose message is being read.
constexpr std::size_t open_reactions_max = 1'000;

/// The pause after the read of a member list has failed twice.
constexpr std::chrono::seconds list_retry_pause{1};

} // namespace

push_intake::push_intake(const push_services& services,
                         const std::vector<log_cursor>& at_start,
                         chat_pacer& pacer, change_inbox& changes,
                         intake_mode mode)
    : services_(services),
      mode_(mode),
      pacer_(pacer),
      changes_(changes),
      log_(services.feeds, mode.which, at_start,
           [this](const log_page& x) { on_page(x); }),
      lists_(services.feeds),
      large_(mode.loses_none) {
  log_.read_announcements();
}

void push_intake::step(bool stopping) {
  spread();
  const auto has_room = reads_ == 0 && arrived_.has_room();
  log_.step(stopping, has_room);
  if (stopping || !has_room)
    return;
  ++rounds_;
  const auto now_ms = services_.feeds.steady_ms();
  if (auto due = streams_.take_due(now_ms, streams_at_once); !due.empty()) {
    ++reads_;
    services_.feeds.loop->start(look_at_streams(std::move(due)));
  }
  // The other half of the pacer is for the usual messages.
  if (pacer_.bytes() >= pacer_.bytes_max() / 2)
    return;
  if (auto due = large_.take_due(now_ms)) {
    ++reads_;
    services_.feeds.loop->start(add_page_of(*std::move(due)));
  }
}

/// The first round looks at the streams that have ended, and the second one
/// follows that read.
waiting<void> push_intake::settle(settling& wait) {
  const auto lag = webhooks::lag_of(mode_.which);
  co_await wait.until_ended(lag, reactions_);
  co_await log_.settle(wait);
  co_await wait.until_risen(lag, rounds_, 2);
  co_await wait.until_taken(
    lag, [this] { return arrived_.late_ms(services_.feeds.steady_ms()); });
  wait.note_postponed(waiting_bytes() != 0 || !large_.empty(),
                      "the end of a stream, or the next page of a large group");
}

/// The rest of a log is no backlog after its group has got another leader.
std::int64_t push_intake::late_ms() const {
  const auto now = services_.now();
  const auto unread_ms = read_to_ms_ && positions().entries_behind() > 0
                           ? now.wall_ms - *read_to_ms_
                           : 0;
  return std::max(unread_ms, arrived_.late_ms(now.steady_ms));
}

void push_intake::drop_lost(chat_push& x) const {
  std::erase_if(x.all, [this](const waiting_push& one) {
    return one.hold && log_.note_loss(*one.hold->in);
  });
}

// -- messages -----------------------------------------------------------------

/// A feed that is turned on begins where the replica was at the start. That can
/// be far behind the end of the log, if the node was down for a while. Counts
/// an entry that is too old.
bool push_intake::admits(group_id group, std::uint64_t time_ms,
                         push_time now) const {
  if (mode_.loses_none && log_.positions().begins_here(group)
      && std::cmp_less(time_ms, now.wall_ms - (now.steady_ms - start_ms_)))
    return false;
  if (!is_too_old(static_cast<std::int64_t>(time_ms), now))
    return true;
  services_.stats->add(skip_cause::too_old);
  return false;
}

void push_intake::on_page(const log_page& page) {
  const auto now = services_.now();
  std::vector<arrival> all;
  read_to_ms_.reset();
  for (const auto& x : page.messages) {
    const auto& body = x.stored.body;
    if (!body.from_uid.empty())
      changes_.add(x.channel, body.from_uid);
    if (!can_cause_push(x.channel, body)
        || !admits(x.group, x.stored.time, now))
      continue;
    auto one = arrival_of(x.channel, x.stored, services_.history->erasures());
    if (page.more)
      read_to_ms_
        = std::max(read_to_ms_.value_or(0), one.push.message->sent_ms);
    const auto waits = search::has_streams(body) && streams_.has_room();
    one.push.hold = std::make_shared<log_hold>(
      waits ? log_.park(x) : log_.open(x), x.index);
    if (waits)
      streams_.add(std::move(one), now);
    else
      all.push_back(std::move(one));
  }
  thin_out(all);
  ++reads_;
  services_.feeds.loop->start(
    add_page(std::move(all), open_announcements(page)));
}

std::vector<push_intake::announced_entry>
push_intake::open_announcements(const log_page& page) {
  const auto now = services_.now();
  std::vector<announced_entry> res;
  for (const auto& x : page.announcements) {
    if (!admits(x.group, x.what.announced_ms, now))
      continue;
    if (res.empty() || res.back().all.front().group != x.group
        || res.back().hold->index != x.index)
      res.push_back(
        {std::make_shared<log_hold>(log_.open(x.group, x.index), x.index)});
    res.back().all.push_back(x);
  }
  return res;
}

/// An announcement follows the earlier messages of its page. So the pacer makes
/// one push of them, which shows the announced message.
/// Shape: the caller has counted it in `reads_`.
waiting<void> push_intake::add_page(std::vector<arrival> all,
                                    std::vector<announced_entry> entries) {
  for (const auto& x : entries)
    co_await add_announced(x, all);
  if (!entries.empty())
    std::ranges::stable_sort(
      all, {}, [](const arrival& x) { return x.push.hold->index; });
  co_await add_members(std::move(all));
}

waiting<void> push_intake::add_announced(const announced_entry& x,
                                         std::vector<arrival>& to) {
  const auto& feeds = services_.feeds;
  const repeat_rule rule{
    mode_.loses_none ? whole_ms(feeds.config->webhook.unread_delay) : 0,
    mode_.remembered_ms};
  for (;;) {
    auto call = feeds.call();
    call.tolerate_lag({});
    auto found = co_await read_announced(call, x.all, rule);
    if (found) {
      for (auto& one : *found)
        to.emplace_back(std::move(one)).push.hold = x.hold;
      co_return;
    }
    if (!mode_.loses_none || found.error() == errc::corrupt
        || !feeds.leads(x.all.front().group))
      co_return services_.stats->add(skip_cause::unavailable);
    co_await call.pause(list_retry_pause);
  }
}

waiting<void> push_intake::read_members(member_lists& lists) {
  const auto& feeds = services_.feeds;
  const auto needs_retry = [&](const member_lists::value_type& x) {
    return mode_.loses_none && !x.second.members && !x.second.is_large
           && feeds.leads(feeds.call().group_of(data_owner::channel(x.first)));
  };
  for (std::chrono::seconds pause{0}; !lists.empty();
       pause = list_retry_pause) {
    auto call = feeds.call();
    call.tolerate_lag({});
    co_await read_member_lists(call, lists_, feeds.config->push.members_max,
                               lists);
    if (std::ranges::none_of(lists, needs_retry))
      break;
    co_await call.pause(pause);
  }
}

/// Shape: the caller has counted it in `reads_`.
waiting<void> push_intake::add_members(std::vector<arrival> all) {
  auto call = services_.feeds.call();
  call.tolerate_lag({});
  co_await add_reply_receivers(call, all);
  member_lists lists;
  for (const auto& x : all)
    if (needs_members(x))
      lists.try_emplace(x.push.message->channel);
  co_await read_members(lists);
  for (auto& x : all) {
    if (needs_members(x)) {
      const auto& list = lists.at(x.push.message->channel);
      x.members = list.members;
      x.is_large = list.is_large;
      x.with_observers = list.with_observers;
      x.is_read_only = list.is_read_only;
      if (!x.members && !x.is_large)
        services_.stats->add(skip_cause::unavailable);
    }
    if (x.is_large)
      co_await add_for_all_members(x);
    arrived_.add(std::move(x), services_.feeds.steady_ms());
  }
  --reads_;
}

void push_intake::spread() {
  const auto now = services_.now();
  for (std::size_t n = 0;
       pacer_.bytes() < pacer_.bytes_max() + chat_pacer::reserve_bytes; ++n) {
    if (n == receivers_per_step)
      return services_.feeds.run([] {}); // A task causes the next step.
    auto next = arrived_.take(!pacer_.has_room());
    if (!next)
      return;
    add(next->uid, std::move(next->push), now);
  }
}

void push_intake::add(std::string_view uid, waiting_push x, push_time now) {
  const auto& channel = x.message->channel;
  if (mode_.reads != nullptr
      && x.is_covered_by(mode_.reads->read_to(uid, channel)))
    return services_.note({std::string{uid}, channel, {x}}, skip_cause::read);
  const auto delay_ms
    = mode_.delay_ms.value_or(whole_ms(services_.feeds.config->push.delay));
  const auto age_ms
    = std::clamp<std::int64_t>(now.wall_ms - x.message->sent_ms, 0, delay_ms);
  x.due_ms = now.steady_ms;
  if (age_ms < delay_ms && services_.is_connected(uid))
    x.due_ms += delay_ms - age_ms;
  pacer_.add(uid, std::move(x));
}

// -- streams ------------------------------------------------------------------

/// Shape: the caller has counted it in `reads_`.
waiting<void>
push_intake::look_at_streams(std::vector<waiting_streams::message_ptr> all) {
  std::vector<fetch_streams> queries;
  queries.reserve(all.size());
  for (const auto& x : all)
    queries.push_back(streams_query(x->channel, x->seq, x->streamed_as));
  auto call = services_.call();
  call.tolerate_lag({});
  const auto found = co_await call.read_all(std::move(queries));
  std::vector<arrival> ended;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (!found[i])
      continue;
    if (auto x = streams_.note(*all[i], found[i]->front(), services_.now()))
      ended.push_back(*std::move(x));
  }
  co_await add_members(std::move(ended));
}

// -- posts and mentions of all in large groups --------------------------------

waiting<bool> push_intake::sender_has_role(const push_message& x) {
  fetch_member_facts query{x.channel, x.from_uid, {}};
  auto call = services_.feeds.call();
  const auto sender = co_await call.read_local(std::move(query));
  if (!sender)
    services_.stats->add(skip_cause::unavailable);
  co_return sender && sender->role != keyed::member_role::member;
}

/// A post causes no reminder, because each would be an e-mail to every reader.
waiting<void> push_intake::add_for_all_members(arrival x) {
  const auto is_post = x.is_read_only && mode_.which == webhooks::hook::push;
  const auto mentions_all = x.push.message->mentions_all;
  if (!is_post && !mentions_all)
    co_return;
  const auto may_mention
    = mentions_all && co_await sender_has_role(*x.push.message);
  const auto now_ms = services_.feeds.steady_ms();
  const auto is_added = !log_.note_loss(*x.push.hold->in)
                        && ((may_mention && large_.add(x, now_ms))
                            || (is_post && large_.add_post(x)));
  if (!is_added)
    services_.stats->add(skip_cause::large_group);
}

waiting<void> push_intake::add_mentioned_observers(arrival x) {
  auto call = services_.call();
  call.tolerate_lag({});
  const auto all = co_await read_observers(call, x.push.message->channel);
  if (!all)
    co_return services_.stats->add(skip_cause::unavailable);
  for (const auto& one : *all)
    if (std::ranges::count(x.mentions, one.uid) == 0)
      add(one.uid, x.push, services_.now());
}

/// Shape: the caller has counted it in `reads_`.
waiting<void> push_intake::add_page_of(large_mentions::mention x) {
  if (std::exchange(x.what.with_observers, false))
    co_await add_mentioned_observers(x.what);
  const auto push = x.what.push;
  auto call = services_.call();
  call.tolerate_lag({});
  auto page = co_await read_subscribers(call, push.message->channel, x.after,
                                        large_mentions::page_size);
  --reads_;
  const auto now = services_.now();
  if (is_too_old(push.message->sent_ms, now)) {
    services_.stats->add(skip_cause::too_old);
    large_.drop(x);
  } else if (!page) {
    large_.put_back(std::move(x));
  } else {
    for (const auto& uid : large_.pass(std::move(x), *std::move(page)))
      add(uid, push, now);
  }
}

// -- reactions ----------------------------------------------------------------

void push_intake::on_reaction(command::reaction_put x) {
  if (x.emoji.empty()
      || !can_cause_push(x.channel, command::append_flags::red_dot)
      || !services_.feeds.leads(
        services_.call().group_of(data_owner::channel(x.channel))))
    return;
  if (reactions_.size() == open_reactions_max || !pacer_.has_room())
    return services_.stats->add(skip_cause::overflow);
  services_.feeds.loop->start(reactions_.track(add_reaction(std::move(x))));
}

waiting<void> push_intake::add_reaction(command::reaction_put x) {
  auto call = services_.call();
  history_request query{{x.channel, x.seq, x.seq, 1}, {}};
  const auto found = co_await call.read_local(std::move(query));
  if (!found)
    co_return services_.stats->add(skip_cause::unavailable);
  if (found->messages.empty())
    co_return;
  auto about = push_message_of(x.channel, found->messages.front());
  const auto author = std::exchange(about.from_uid, x.uid);
  if (author.empty() || author == x.uid)
    co_return;
  const auto now = services_.now();
  about.sent_ms = now.wall_ms;
  about.is_reaction = true;
  add(author, {std::make_shared<push_message>(std::move(about))}, now);
}

} // namespace jindou::actors::device_push
