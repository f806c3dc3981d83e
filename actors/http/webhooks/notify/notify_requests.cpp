// Sends the open page of `msg.notify` and handles the responses.

#include "actors/basics/log.hpp"
#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/webhooks/notify/notify_feed.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/text/visible_text.hpp"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

/// Clients can send many rejected messages in a row, and these must not delay
/// other channels. Only after so many does the back end count as down.
constexpr std::size_t rejections_without_pause = 1'024;

/// A message can make the back end hang or close the connection, which looks
/// like an outage. So an outage also holds the first few channels, and then one
/// more at this interval of failed messages.
constexpr std::size_t outage_hold_interval = 8;

/// Limits how many messages of a channel are skipped quickly if an outage
/// begins just after a confirmed rejection.
constexpr unsigned series_max = 16;

/// Clients decide how many messages are rejected, so the lines are limited.
constexpr std::size_t log_lines_per_minute = 100;

/// Names a message in the log. The channel is written as the shell reads it.
std::string describe(const logged_message& x) {
  return fmt::format("message {} (channel {}/{}, seq {})",
                     x.stored.body.message_id, visible(x.channel.id),
                     unsigned{x.channel.type}, x.stored.seq);
}

bool page_reaches(const std::vector<log_cursor>& ends,
                  const logged_message& x) {
  auto end = std::ranges::find(ends, x.group, &log_cursor::group);
  return end != ends.end() && x.index <= end->passed;
}

} // namespace

std::size_t notify_feed::open_page::current_count() const {
  auto is_current
    = [this](const logged_message& x) { return page_reaches(current_to, x); };
  return static_cast<std::size_t>(std::ranges::find_if_not(unsent, is_current)
                                  - unsent.begin());
}

void notify_feed::open_page::update(log_page latest) {
  current_to = std::move(latest.cursors);
  std::map<std::pair<group_id, record::log_index>, const stored_message*> found;
  for (const auto& x : latest.messages)
    found[{x.group, x.index}] = &x.stored;
  std::erase_if(unsent, [&](const logged_message& x) {
    return page_reaches(current_to, x) && !found.contains({x.group, x.index});
  });
  for (auto& x : unsent)
    if (auto i = found.find({x.group, x.index}); i != found.end())
      x.stored = *i->second;
}

/// Reads the unsent messages again, from the first one of each group.
void notify_feed::refresh_page() {
  log_page_request x;
  auto& cursors = x.page.cursors;
  for (const auto& one : page_->unsent)
    if (cursors.empty() || cursors.back().group != one.group)
      cursors.push_back({one.group, one.index - 1});
  x.messages_max = page_->read_size;
  busy_ = true;
  services_.loop->start(read_again(std::move(x)));
}

waiting<void> notify_feed::read_again(log_page_request query) {
  auto from = query.page.cursors.front().passed;
  auto page = co_await services_.call().read_local(std::move(query));
  busy_ = false;
  if (page && page->cursors.front().passed > from)
    co_return page_->update(*std::move(page));
  // The group cannot be read now. The other groups must not wait for it.
  page_->ends.clear();
  pace_.fail(services_.steady_ms());
}

void notify_feed::send() {
  page_->sent_ms = services_.steady_ms();
  auto count = page_->sent_ms < page_->singles_until_ms
                 ? 1
                 : std::min(page_->request_size, page_->current_count());
  page_->current_to.clear();
  auto body = http::json_array(
    std::span{page_->unsent}.first(count), [this](const logged_message& x) {
      return http::notified_json(x.channel, x.stored, x.verdict,
                                 *services_.config);
    });
  if (page_->read_for == purpose::retry && !slow_retry_) {
    const auto& blocked = held_of(page_->unsent.front())->blocked;
    if (blocked && blocked->is_slow())
      return send_slow_retry(std::move(body));
  }
  services_.post(which_, std::move(body), [this, count](const response& x) {
    busy_ = false;
    on_response(count, x);
    if (page_->unsent.empty())
      close_page();
  });
  busy_ = true;
}

/// Sends the open page, which is a retry, and lets other pages be read in the
/// meantime. Its channel stays blocked, so they contain none of its messages.
void notify_feed::send_slow_retry(std::string body) {
  held_of(page_->unsent.front())->selected = false;
  slow_retry_ = std::exchange(page_, std::nullopt);
  services_.post(which_, std::move(body), [this](const response& x) {
    auto other = std::exchange(page_, std::exchange(slow_retry_, std::nullopt));
    on_response(1, x);
    // `close_page` would move the channels that the other page has selected.
    page_ = std::move(other);
  });
}

void notify_feed::on_response(std::size_t count, const response& answer) {
  if (answer.taken())
    on_accepted(count);
  else
    on_failed(count, answer);
}

/// Records an accepted request. Returns the wall-clock time of its start.
std::int64_t notify_feed::count_accepted(std::size_t count,
                                         std::int64_t sent_ms) {
  services_.stats->add(counter::webhook_reports, count);
  ++accepted_;
  accepted_ms_ = services_.now_ms();
  singles_failed_ = 0;
  pace_.accept();
  held_pause_ = retry_pause_ = {};
  return accepted_ms_ - (services_.steady_ms() - sent_ms);
}

void notify_feed::on_accepted(std::size_t count) {
  const auto sent_at_ms = count_accepted(count, page_->sent_ms);
  for (const auto& x : std::span{page_->unsent}.first(count)) {
    if (!page_->covers(x.group))
      continue;
    positions_.progress(x.group).accepted_ms = sent_at_ms;
    if (page_->read_for == purpose::poll)
      positions_.pass(x.group, x.index, true);
    else if (auto* held = pass_held(x.group, x.stored.body.chan_no, x.index))
      held->skipped_in_a_row = 0;
  }
  auto& unsent = page_->unsent;
  unsent.erase(unsent.begin(),
               unsent.begin() + static_cast<std::ptrdiff_t>(count));
  if (page_->single_failed)
    page_->request_size = std::min(2 * page_->request_size, request_size());
  else if (!page_->failed_after && page_->read_for != purpose::retry)
    pace_.accept(count,
                 services_.config->webhook.msg_notify_event_count_per_push);
}

/// Unblocks a held channel and moves it past `index`. Returns the channel, or
/// null if it is already further.
held_channel* notify_feed::pass_held(group_id group, std::uint32_t chan_no,
                                     record::log_index index) {
  auto& held = positions_.progress(group).held;
  auto i = held.find(chan_no);
  if (i == held.end() || i->second.passed >= index)
    return nullptr;
  i->second.passed = index;
  i->second.blocked.reset();
  positions_.note_held(group);
  return &i->second;
}

void notify_feed::on_failed(std::size_t count, const response& answer) {
  auto now = services_.steady_ms();
  auto outage = is_outage(answer);
  if (!page_->failed_after)
    page_->failed_after = accepted_;
  page_->request_size = (count + 1) / 2;
  if (page_->read_for == purpose::retry)
    retry_pause_.fail(now, backoff::of_receiver_ms);
  else if (outage || singles_failed_ >= rejections_without_pause)
    pace_.fail(now);
  // If a message makes the back end hang, each halving would cost another
  // timeout. Single messages find it with one.
  auto took_ms = now - page_->sent_ms;
  page_->singles_until_ms
    = count > 1 && is_slow_failure(took_ms) ? now + took_ms : 0;
  if (count > 1)
    return;
  page_->single_failed = true;
  if (page_->read_for != purpose::retry)
    ++singles_failed_;
  auto x = page_->unsent.front();
  if (page_->read_for == purpose::poll && outage
      && singles_failed_ > outage_hold_interval
      && singles_failed_ % outage_hold_interval != 0)
    page_->ends.clear();
  else if (page_->covers(x.group) && hold(x))
    block(x, answer);
  else
    std::erase_if(page_->ends, [&](auto& end) { return end.group == x.group; });
  filter_page();
  page_->failed_after.reset();
}

/// Makes sure that the channel of `x` is held. Returns false if that is not
/// possible. The whole group must then wait.
bool notify_feed::hold(const logged_message& x) {
  auto& progress = positions_.progress(x.group);
  if (page_->read_for != purpose::poll)
    return held_of(x) != nullptr;
  if (progress.held.size() < log_progress::held_max) {
    progress.held[x.stored.body.chan_no]
      = {.passed = x.index - 1, .last = x.index};
    positions_.pass(x.group, x.index, true);
    return true;
  }
  auto& group = unreported_[x.group];
  group.oldest_ms = static_cast<std::int64_t>(x.stored.time);
  if (group.pause.failures() == 0 && may_log())
    log().warn("[webhook-held-full] {} already holds {} channels of Raft group "
               "{}, so the whole group waits for {}. Fix the back end, or set "
               "webhook.refusals-max.",
               name_of(which_), log_progress::held_max, x.group, describe(x));
  group.pause.fail(services_.steady_ms(), backoff::of_report_ms);
  return false;
}

/// A message that follows a skipped one was not tried while the back end
/// accepted other requests. These requests confirm its rejection too, so that a
/// series of rejected messages ends even if the other channels are now idle.
/// An accepted later message of the same channel also confirms the rejection.
rejection notify_feed::first_rejection(const logged_message& x,
                                       const held_channel& in) const {
  auto follows_skip
    = in.skipped_in_a_row > 0 && in.skipped_in_a_row < series_max
      && static_cast<std::int64_t>(x.stored.time) <= accepted_ms_;
  return {page_->failed_after.value_or(accepted_), services_.steady_ms(),
          follows_skip || x.index < in.accepted_ahead};
}

/// Records that `x`, the first unreported message of a held channel, failed.
void notify_feed::block(const logged_message& x, const response& answer) {
  auto& held = *held_of(x);
  if (!held.blocked) {
    held.passed = x.index - 1;
    held.oldest_ms = static_cast<std::int64_t>(x.stored.time);
    held.blocked = first_rejection(x, held);
    held.probed = held.probes = 0;
    positions_.note_held(x.group);
  }
  held.selected = false;
  auto at = context();
  auto& state = held.blocked.value();
  state.fail(answer, page_->sent_ms, at);
  failures_[{x.group, x.stored.body.chan_no}]
    = {x.index,
       {x.stored.body.message_id, x.channel, x.stored.seq, services_.now_ms(),
        answer.status, answer.summary()}};
  if (state.needs_warning(at) && may_log()) {
    state.note_warning();
    log().warn("[webhook-rejected] the back end did not accept {} of {}: {}. "
               "Later messages of this channel wait for it.",
               name_of(which_), describe(x), answer.summary());
  }
  // Only retries skip, because their pauses limit what an outage can cost.
  if (page_->read_for != purpose::retry)
    return;
  if (state.is_final(at) && !skipped_.adding())
    skip(x, answer.status, state);
  else if (state.needs_probe(at))
    probe_.begin(x.group, x.stored.body.chan_no);
}

bool notify_feed::may_log() {
  if (auto now = services_.steady_ms(); now >= log_until_ms_) {
    log_until_ms_ = now + 60'000;
    log_lines_ = log_lines_per_minute;
  }
  if (log_lines_ == 0)
    return false;
  --log_lines_;
  return true;
}

/// Unblocks the channel of `x` once the list of skipped messages has stored it,
/// so that a crash cannot lose the message from both.
void notify_feed::skip(const logged_message& x, unsigned status,
                       const rejection& state) {
  auto done = [this, group = x.group, chan_no = x.stored.body.chan_no,
               index = x.index, name = describe(x), refusals = state.refusals(),
               confirmed = state.is_confirmed(context())](bool stored) {
    if (!stored)
      return held_pause_.fail(services_.steady_ms(), backoff::of_receiver_ms);
    if (auto* held = pass_held(group, chan_no, index); held && confirmed)
      ++held->skipped_in_a_row;
    services_.stats->add(counter::webhook_notify_dropped);
    log().warn("[webhook-gave-up] {} skipped {} because the back end rejected "
               "it {} times (webhook.refusals-max). Run `webhooks resend` to "
               "send it again.",
               name_of(which_), name, refusals);
  };
  skipped_.add(x.group,
               {x.stored.body.message_id, x.channel, x.stored.seq,
                services_.now_ms(), status},
               std::move(done));
}

} // namespace jindou::actors::webhooks
