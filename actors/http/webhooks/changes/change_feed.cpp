#include "actors/http/webhooks/changes/change_feed.hpp"

#include "actors/basics/log.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

/// A page also has the changes of the other hook. So even a small request reads
/// this many, to pass them quickly.
constexpr std::size_t changes_per_read_min = 64;

/// Returns the last log entry whose changes are all at or below `x`.
record::log_index entries_passed_by(change_number x) {
  return std::max<change_number>((x + 1) / change_number_of(1, 0), 1) - 1;
}

} // namespace

change_feed::change_feed(const feed_services& services, hook which,
                         const std::vector<log_cursor>& at_start)
    : services_(services),
      which_(which),
      positions_(services, which, at_start) {
  // nop
}

void change_feed::step(bool stopping) {
  stopping_ = stopping;
  positions_.step(stopping);
  // The read or the request in flight needs its lane.
  if (!busy_)
    std::erase_if(groups_,
                  [this](const auto& x) { return !positions_.leads(x.first); });
  if (stopping || !pace_.may_send(services_.steady_ms()))
    return;
  const auto& all = positions_.groups();
  for (std::size_t i = 0; i < all.size() && !busy_; ++i) {
    turn_ = (turn_ + 1) % all.size();
    if (positions_.leads(all[turn_]))
      read(all[turn_]);
  }
}

waiting<void> change_feed::settle(settling& wait) {
  const auto is_paused = [this, &wait](group_id group) {
    return !pace_.may_send(services_.steady_ms())
           || groups_[group].awaits_retry(
             last_change_of(wait.applied_in(group)));
  };
  co_await wait.until(lag_of(which_), [&] {
    auto behind = positions_.groups_behind(wait);
    wait.note_postponed(std::erase_if(behind, is_paused) != 0,
                        retry_of(which_));
    for (const auto group : behind)
      groups_[group].at(change_lanes::main_name).next_read_ms = 0;
    return behind.empty();
  });
}

webhook_backlog change_feed::backlog() const {
  webhook_backlog res{positions_.entries_behind()};
  for (const auto& [group, x] : groups_)
    if (const auto oldest_ms = x.oldest_ms(); oldest_ms != 0)
      res.lag_ms = std::max(res.lag_ms, services_.now_ms() - oldest_ms);
  return res;
}

rejection::context change_feed::context() const {
  return {services_.steady_ms(),
          accepted_,
          {},
          services_.config->webhook.refusals_max};
}

std::size_t change_feed::request_size(const change_lanes::lane& x) const {
  return x.blocked
           ? 1
           : pace_.size(
               services_.config->webhook.msg_notify_event_count_per_push);
}

void change_feed::read(group_id group) {
  auto& lanes = groups_[group];
  auto name = lanes.take_turn(context());
  if (!name)
    return;
  auto& x = lanes.at(*name);
  const auto saved = positions_.progress(group).passed;
  x.passed = std::max(x.passed, last_change_of(saved));
  x.next_read_ms
    = services_.steady_ms()
      + whole_ms(services_.config->webhook.msg_notify_event_push_interval);
  if (!x.blocked && x.oldest_ms == 0 && services_.log_ends_at(group, saved))
    return;
  busy_ = true;
  services_.loop->start(read_page(
    {group, x.passed, std::max(request_size(x), changes_per_read_min)},
    *std::move(name)));
}

waiting<void> change_feed::read_page(change_range range, channel_key lane) {
  auto page = co_await read_change_events(services_.call(), which_, range);
  busy_ = false;
  if (page && !stopping_ && positions_.leads(range.group))
    on_page(range.group, std::move(lane), *std::move(page));
}

void change_feed::on_page(group_id group, channel_key lane,
                          change_event_page page) {
  positions_.saw(
    {{{.group = group, .applied = entries_passed_by(page.latest)}}});
  groups_[group].select(lane, page);
  auto& changes = page.events;
  auto& in = groups_[group].at(lane);
  // A further change of the failing message has replaced its event.
  if (in.blocked
      && (changes.empty() || changes[0].change != in.blocked->change))
    in.blocked.reset();
  attempt x{.group = group,
            .lane = std::move(lane),
            .count = std::min(changes.size(), request_size(in)),
            .end = page.passed,
            .sent_ms = services_.steady_ms()};
  if (x.count < changes.size())
    x.end = changes[x.count].change - 1;
  x.more = x.end < page.latest;
  if (changes.empty())
    return pass(x);
  changes.resize(x.count);
  x.first = changes.front();
  in.oldest_ms = static_cast<std::int64_t>(x.first.time);
  busy_ = true;
  services_.post(which_,
                 http::json_array(changes, std::mem_fn(&change_event::json)),
                 [this, x](const response& answer) {
                   busy_ = false;
                   on_response(x, answer);
                 });
}

void change_feed::pass(const attempt& x) {
  auto& lanes = groups_[x.group];
  lanes.pass(x.lane, x.end, x.more);
  positions_.pass(x.group, entries_passed_by(lanes.complete_to()),
                  x.count > 0 || x.lane != change_lanes::main_name);
}

void change_feed::on_response(const attempt& x, const response& answer) {
  if (answer.taken()) {
    services_.stats->add(counter::webhook_reports, x.count);
    ++accepted_;
    pace_.accept(x.count,
                 services_.config->webhook.msg_notify_event_count_per_push);
    return pass(x);
  }
  groups_[x.group].at(x.lane).next_read_ms = 0;
  if (is_outage(answer))
    pace_.fail(services_.steady_ms());
  if (x.count > 1)
    pace_.lower((x.count + 1) / 2);
  else
    block(x, answer);
}

/// Records that the only event of `x` has failed. Each lane has at most one
/// such event, which limits the lines in the log.
void change_feed::block(const attempt& x, const response& answer) {
  auto at = context();
  auto& lanes = groups_[x.group];
  auto& blocked = lanes.at(x.lane).blocked;
  if (!blocked)
    blocked = {x.first.change, {accepted_, at.now_ms, false}};
  auto& state = blocked->state;
  state.fail(answer, x.sent_ms, at);
  if (state.needs_warning(at)) {
    state.note_warning();
    log().warn("[webhook-change-rejected] the back end did not accept {} of "
               "{}: {}. Later events of that chat wait for it. Fix the "
               "back end, or set webhook.refusals-max.",
               name_of(which_), x.first.description, answer.summary());
  }
  if (!state.is_final(at)) {
    if (x.lane == change_lanes::main_name
        && lanes.hold(x.first.chat, is_outage(answer), at))
      pass(x);
    return;
  }
  services_.stats->add(counter::webhook_notify_dropped);
  log().warn("[webhook-change-skipped] {} skipped {} because the back end "
             "rejected it {} times (webhook.refusals-max)",
             name_of(which_), x.first.description, state.refusals());
  pass(x);
}

} // namespace jindou::actors::webhooks
