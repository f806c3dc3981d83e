#include "actors/services/notices/notice_service.hpp"

#include "actors/services/notices/crowd_events.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/policy/read_rule.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

/// With several senders, a notice that needs many reads delays no other one.
constexpr std::size_t notice_senders_per_applier = 4;

/// The applier reads for this many notices of marks in less than a millisecond.
constexpr std::size_t notices_at_once = 32;

} // namespace

bool may_concern(const session_table& online, const chat_change& x) {
  if (!x.uid.empty())
    return online.contains(x.uid);
  const auto ends
    = x.what == chat_change::kind::receipts && has_two_ends(x.channel)
        ? split_channel_id(x.channel.id)
        : std::nullopt;
  if (!ends)
    return online.session_count() != 0;
  // Only the peer of the reader gets a receipt.
  return std::ranges::any_of(x.raised, [&](const auto& one) {
    return online.contains(one.now.uid == ends->first ? ends->second
                                                      : ends->first);
  });
}

/// The schedule has the same limit as the mailbox. A change takes about 200
/// bytes.
service_handle<notice_service> add_notice_service(service_host& to,
                                                  const notice_ports& ports) {
  constexpr auto id = service_id::notices;
  return to.add<notice_service>(
    id, ports, std::make_shared<notice_schedule>(row_of(id).mailbox_max),
    std::make_shared<crowd_schedule>());
}

void pass_changes(const service_handle<notice_service>& to,
                  const notice_ports& ports, std::vector<chat_change> all) {
  std::erase_if(all, [&ports](const chat_change& x) {
    return !may_concern(*ports.sessions, x);
  });
  const auto count = all.size();
  auto add = [some = std::move(all)](notice_service& x) mutable {
    x.add(std::move(some));
  };
  if (count != 0 && !to.tell(std::move(add), count))
    ports.stats->add(counter::notices_dropped, count);
}

notice_service::notice_service(service_context& context, notice_ports ports,
                               std::shared_ptr<notice_schedule> schedule,
                               std::shared_ptr<crowd_schedule> crowds)
    : context_(context),
      ports_(std::move(ports)),
      schedule_(std::move(schedule)),
      crowds_(std::move(crowds)) {
  // nop
}

waiting<void> notice_service::run() {
  start_senders();
  for (;;) {
    if (const auto counts = crowds_->take_own_counts(context_.now()))
      ports_.share_counts(encode_watcher_counts(*counts));
    auto due = crowds_->take(context_.now(), notices_at_once);
    if (due.empty()) {
      co_await context_.wait_for_work(crowds_->next_time());
      continue;
    }
    crowds_taken_ += due.size();
    auto call = context_.call();
    call.tolerate_lag({});
    co_await sending_.track(
      send_group_states(call, ports_, *crowds_, std::move(due)));
  }
}

void notice_service::count_watchers(const std::string& group,
                                    std::uint32_t count) {
  crowds_->set_own_count(group, count);
  context_.wake();
}

void notice_service::count_watchers_of(node_id node, byte_span counts) {
  if (auto all = decode_watcher_counts(counts))
    crowds_->set_counts_of(node, *std::move(all), context_.now());
  context_.wake();
}

waiting<void> notice_service::settle(settling& wait) {
  const auto* lag = "notices that are not sent yet";
  const auto noted = context_.now();
  co_await wait.until(lag, [&] {
    const auto next = schedule_->next_time();
    return !next || *next > noted;
  });
  // A notice whose interval ends during the next waits is not waited for.
  wait.note_postponed(schedule_->has_postponed(), "the end of an interval");
  co_await wait.until_risen(lag, taken_, schedule_->due_count());
  co_await wait.until_risen(lag, crowds_taken_, crowds_->due_count());
  co_await wait.until_ended(lag, sending_);
}

bool notice_service::is_known_to_all(const chat_change& x) {
  const auto causer = expected_.take(x);
  if (!causer)
    return false;
  std::vector<session_ptr> all;
  ports_.sessions->append_sessions(x.uid, all);
  return all.size() == 1 && all.front()->id() == *causer;
}

void notice_service::add(std::vector<chat_change> all) {
  const auto now = context_.now();
  load_.note(work_done(*ports_.stats), now);
  schedule_->change_receipt_interval(load_.shorten(notice_schedule::interval));
  for (auto& x : all) {
    // A notice reads the current position, so all readings of a chat are equal.
    x.read_to = 0;
    crowds_->add(x);
    if (!is_known_to_all(x) && !schedule_->add(std::move(x), now))
      ports_.stats->add(counter::notices_dropped);
  }
  if (crowds_->due_count() != 0)
    context_.wake();
  start_senders();
}

void notice_service::start_senders() {
  if (senders_ == notice_senders_per_applier * ports_.appliers)
    return;
  ++senders_;
  context_.start(send_due());
}

/// A change that is not frequent can take long, so none follows it.
std::vector<chat_change> notice_service::take_due() {
  std::vector<chat_change> res;
  const auto now = context_.now();
  while (auto next = schedule_->take(now)) {
    res.push_back(*std::move(next));
    if (res.size() == notices_at_once || !is_frequent(res.back()))
      break;
  }
  taken_ += res.size();
  context_.set_backlog(schedule_->due_count());
  return res;
}

waiting<void> notice_service::send_due() {
  for (auto some = take_due(); !some.empty(); some = take_due()) {
    auto call = context_.call();
    call.tolerate_lag({});
    co_await sending_.track(send_notices(call, ports_, std::move(some)));
    context_.note_success();
    // Some notices need no read, and a long queue must not occupy the thread.
    co_await context_.sleep_for({});
  }
  --senders_;
  plan_wake_up();
}

/// A short interval can end before the running timer, and then replaces it.
void notice_service::plan_wake_up() {
  const auto when = schedule_->next_time();
  if (!when || (wakes_at_ && *wakes_at_ <= *when))
    return;
  wakes_at_ = when;
  context_.gate()->post_after(*when - context_.now(), [this, when] {
    if (wakes_at_ != when)
      return;
    wakes_at_.reset();
    start_senders();
  });
}

} // namespace jindou::actors
