// Chooses and reads the pages of `msg.notify`. notify_requests.cpp sends them.

#include "actors/http/webhooks/notify/notify_feed.hpp"

#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::webhooks {

notify_feed::notify_feed(const feed_services& services, hook which,
                         const std::vector<log_cursor>& at_start,
                         skipped_list& skipped)
    : services_(services),
      which_(which),
      positions_(services, which, at_start),
      probe_(services, which, positions_,
             [this](group_id group, std::int64_t sent_ms) {
               positions_.progress(group).accepted_ms
                 = count_accepted(1, sent_ms);
             }),
      skipped_(skipped) {
  // nop
}

void notify_feed::step(bool stopping) {
  positions_.step(stopping);
  watch_other_nodes();
  std::erase_if(unreported_,
                [&](auto& x) { return !positions_.leads(x.first); });
  std::erase_if(failures_,
                [&](auto& x) { return !still_blocks(x.first, x.second); });
  leave_out_lost_groups();
  if (busy_ || probe_.busy())
    return;
  if (page_) {
    filter_page();
    if (page_->unsent.empty())
      close_page();
  }
  auto now = services_.steady_ms();
  if (stopping || !pace_.may_send(now)) {
    if (page_)
      page_->current_to.clear();
    return;
  }
  if (page_)
    return page_->current_count() > 0 ? send() : refresh_page();
  if (probe_.step())
    return;
  for (unsigned i = 0; i < purposes && !busy_; ++i) {
    turn_ = (turn_ + 1) % purposes;
    start_read(static_cast<purpose>(turn_), now);
  }
}

waiting<void> notify_feed::settle(settling& wait) {
  const auto is_paused = [this](group_id group) {
    const auto now = services_.steady_ms();
    const auto x = unreported_.find(group);
    return !pace_.may_send(now)
           || (x != unreported_.end() && !x->second.pause.over(now));
  };
  co_await wait.until(lag_of(which_), [&] {
    auto behind = positions_.groups_behind(wait);
    wait.note_postponed(std::erase_if(behind, is_paused) != 0,
                        retry_of(which_));
    if (!behind.empty())
      next_look_ms_ = next_push_ms_ = 0;
    return behind.empty();
  });
  wait.note_postponed(backlog().channels_held != 0, retry_of(which_));
}

webhook_backlog notify_feed::backlog() const {
  webhook_backlog res{positions_.entries_behind()};
  auto now = services_.now_ms();
  for (const auto& [group, x] : unreported_)
    res.lag_ms = std::max(res.lag_ms, now - x.oldest_ms);
  for (auto group : positions_.groups()) {
    if (!positions_.reports(group))
      continue;
    const auto& held = positions_.progress(group).held;
    res.channels_held += held.size();
    for (const auto& [number, x] : held)
      if (x.oldest_ms != 0)
        res.lag_ms = std::max(res.lag_ms, now - x.oldest_ms);
  }
  return res;
}

std::optional<skipped_message>
notify_feed::retried_in(const channel_key& channel) const {
  for (const auto& [where, x] : failures_)
    if (x.of.channel == channel && still_blocks(where, x))
      return x.of;
  return std::nullopt;
}

bool notify_feed::still_blocks(channel_place where, const failure& x) const {
  if (!positions_.reports(where.first))
    return false;
  const auto& held = positions_.progress(where.first).held;
  const auto i = held.find(where.second);
  return i != held.end() && i->second.blocked && i->second.passed < x.index;
}

rejection::context notify_feed::context() const {
  return {services_.steady_ms(), accepted_, accepted_elsewhere_ms_,
          services_.config->webhook.refusals_max};
}

std::size_t notify_feed::request_size() const {
  return pace_.size(services_.config->webhook.msg_notify_event_count_per_push);
}

held_channel* notify_feed::held_of(const logged_message& x) {
  auto& held = positions_.progress(x.group).held;
  auto i = held.find(x.stored.body.chan_no);
  return i == held.end() ? nullptr : &i->second;
}

bool notify_feed::open_page::covers(group_id group) const {
  return std::ranges::find(ends, group, &log_cursor::group) != ends.end();
}

/// Another leader can change the progress of a group. The open page must not
/// move that progress afterwards, even if this node leads the group again.
void notify_feed::leave_out_lost_groups() {
  auto is_lost = [this](auto& x) { return !positions_.leads(x.group); };
  if (page_)
    std::erase_if(page_->ends, is_lost);
  if (slow_retry_)
    std::erase_if(slow_retry_->ends, is_lost);
}

// -- accepted requests of other nodes -----------------------------------------

/// Reads the saved positions of the groups that this node does not lead.
void notify_feed::watch_other_nodes() {
  auto now = services_.steady_ms();
  if (watching_ || now < next_watch_ms_)
    return;
  next_watch_ms_ = now + (log_positions::save_interval_ms / 2);
  log_page_request x;
  for (auto group : positions_.groups())
    if (!positions_.reports(group))
      x.page.cursors.push_back({.group = group, .wanted = false});
  if (x.page.cursors.empty())
    return;
  x.value_name = position_name(which_);
  watching_ = true;
  services_.loop->start(read_saved_elsewhere(std::move(x)));
}

waiting<void> notify_feed::read_saved_elsewhere(log_page_request query) {
  const auto page = co_await services_.call().read_local(std::move(query));
  watching_ = false;
  if (page)
    for (const auto& one : page->cursors)
      on_saved_elsewhere(one);
}

/// Only the time in a saved position counts. A position also moves without a
/// request, and it can be saved after an outage has begun.
void notify_feed::on_saved_elsewhere(const log_cursor& x) {
  auto time = log_progress::accepted_ms_of(x.value);
  if (time == 0 || std::exchange(seen_accepted_ms_[x.group], time) == time)
    return;
  auto age_ms = services_.now_ms() - time;
  // A time in the future comes from a wrong clock, and must not count later
  // either. And the back end may reject only this node, for example because of
  // its secret. Quick skips must then end before they overflow the list.
  if (age_ms < 0 || singles_failed_ > skipped_list::entries_max)
    return;
  accepted_ms_ = std::max(accepted_ms_, time);
  auto sent_ms = services_.steady_ms() - age_ms;
  if (accepted_elsewhere_ms_ < sent_ms)
    accepted_elsewhere_ms_ = sent_ms;
}

// -- choosing a page ----------------------------------------------------------

/// Starts to read a page for the given purpose, if one is due.
void notify_feed::start_read(purpose why, std::int64_t now_ms) {
  if (why == purpose::poll)
    return poll(now_ms);
  if (!held_pause_.over(now_ms))
    return;
  if (why == purpose::retry)
    return retry(now_ms);
  catch_up();
}

void notify_feed::poll(std::int64_t now_ms) {
  if (now_ms < next_look_ms_)
    return;
  log_page_request x;
  x.page.cursors = positions_.cursors();
  if (x.page.cursors.empty())
    return;
  for (auto& one : x.page.cursors)
    if (auto i = unreported_.find(one.group); i != unreported_.end())
      one.wanted = i->second.pause.over(now_ms);
  x.messages_max = request_size();
  if (now_ms < next_push_ms_)
    x.messages_min = x.messages_max;
  else
    next_push_ms_
      = now_ms
        + whole_ms(services_.config->webhook.msg_notify_event_push_interval);
  next_look_ms_ = std::min(next_push_ms_, now_ms + poll_interval_ms);
  if (!unreported_.empty() || !services_.logs_end_at(x.page.cursors))
    read(purpose::poll, std::move(x));
}

/// Reads the blocking message whose retry has been due for the longest time.
void notify_feed::retry(std::int64_t now_ms) {
  if (skipped_.adding())
    return;
  auto at = context();
  auto only_urgent = !retry_pause_.over(now_ms);
  auto earliest_ms = now_ms + 1;
  held_channel* chosen = nullptr;
  group_id chosen_group = 0;
  for (auto group : positions_.groups()) {
    if (!positions_.reports(group))
      continue;
    for (auto& [number, x] : positions_.progress(group).held) {
      x.selected = false;
      if (!x.blocked || x.blocked->due_ms(at) >= earliest_ms
          || (only_urgent && !x.blocked->is_urgent(at))
          || (slow_retry_ && x.blocked->is_slow()))
        continue;
      earliest_ms = x.blocked->due_ms(at);
      chosen = &x;
      chosen_group = group;
    }
  }
  if (chosen == nullptr)
    return;
  chosen->selected = true;
  read_held(purpose::retry, {chosen_group, chosen->passed}, 1);
}

/// Reads the log of the next group again, for all of its held channels that are
/// not blocked.
void notify_feed::catch_up() {
  const auto& groups = positions_.groups();
  for (std::size_t i = 0; i < groups.size(); ++i) {
    catch_up_turn_ = (catch_up_turn_ + 1) % groups.size();
    auto group = groups[catch_up_turn_];
    if (!positions_.reports(group))
      continue;
    auto& progress = positions_.progress(group);
    if (progress.release())
      positions_.note_held(group);
    auto from = progress.passed;
    for (auto& [number, x] : progress.held) {
      x.selected = !x.blocked;
      if (x.selected)
        from = std::min(from, x.passed);
    }
    if (from < progress.passed) {
      // Most messages of the page usually belong to other channels.
      return read_held(purpose::catch_up, {group, from}, 4 * request_size());
    }
  }
}

// -- reading a page -----------------------------------------------------------

void notify_feed::read_held(purpose why, log_cursor from,
                            std::size_t messages_max) {
  log_page_request x;
  x.page.cursors.push_back(std::move(from));
  x.messages_max = messages_max;
  read(why, std::move(x));
}

void notify_feed::read(purpose why, log_page_request query) {
  busy_ = true;
  services_.loop->start(read_page(why, std::move(query)));
}

waiting<void> notify_feed::read_page(purpose why, log_page_request query) {
  auto from = query.page.cursors.front().passed;
  auto size = query.messages_max;
  auto page = co_await services_.call().read_local(std::move(query));
  busy_ = false;
  auto now = services_.steady_ms();
  if (why == purpose::poll && !page)
    co_return pace_.fail(now);
  if (why != purpose::poll && (!page || page->cursors.front().passed == from))
    co_return held_pause_.fail(now, backoff::of_receiver_ms);
  on_page(why, *std::move(page), size);
}

void notify_feed::on_page(purpose why, log_page page, std::size_t read_size) {
  positions_.saw(page);
  std::erase_if(page.cursors, [](auto& x) { return !x.wanted; });
  keep_notified(page.messages, which_, *services_.config);
  page_ = {why, std::move(page.cursors), std::move(page.messages), page.damaged,
           request_size()};
  page_->read_size = read_size;
  page_->current_to = page_->ends;
  leave_out_lost_groups();
  filter_page();
  if (why == purpose::poll && page.more)
    next_look_ms_ = next_push_ms_ = 0;
  // Go backward, so that the oldest message of a group or channel is the last.
  for (auto i = page_->unsent.size(); i-- > 0;) {
    const auto& x = page_->unsent[i];
    auto& oldest_ms = why == purpose::poll ? unreported_[x.group].oldest_ms
                                           : held_of(x)->oldest_ms;
    oldest_ms = static_cast<std::int64_t>(x.stored.time);
  }
}

/// Removes the messages that the open page is not, or no longer, meant to send.
void notify_feed::filter_page() {
  std::erase_if(page_->unsent, [this](const logged_message& x) {
    if (!page_->covers(x.group))
      return true;
    auto* held = held_of(x);
    if (page_->read_for != purpose::poll)
      return held == nullptr || !held->selected || x.index <= held->passed
             || x.index == held->accepted_ahead
             || x.index > positions_.progress(x.group).passed;
    if (held != nullptr)
      held->last = std::max(held->last, x.index);
    return held != nullptr;
  });
}

/// Moves the positions to the end of the page, which has no unsent messages.
void notify_feed::close_page() {
  if (page_->failed_after && !page_->single_failed && !page_->ends.empty())
    pace_.lower(page_->request_size);
  if (page_->read_for == purpose::poll)
    services_.stats->add(counter::webhook_notify_dropped, page_->damaged);
  for (const auto& end : page_->ends) {
    if (page_->read_for != purpose::poll) {
      pass_selected(end);
      continue;
    }
    positions_.pass(end.group, end.passed, end.had_messages);
    if (end.passed >= end.applied)
      unreported_.erase(end.group);
    else if (auto i = unreported_.find(end.group); i != unreported_.end())
      i->second.pause = {};
  }
  page_.reset();
}

void notify_feed::pass_selected(const log_cursor& end) {
  auto& progress = positions_.progress(end.group);
  auto changed = false;
  for (auto& [number, x] : progress.held) {
    if (!x.selected)
      continue;
    x.passed = std::max(x.passed, std::min(end.passed, progress.passed));
    x.blocked.reset();
    changed = true;
  }
  if (progress.release() || changed)
    positions_.note_held(end.group);
}

} // namespace jindou::actors::webhooks
