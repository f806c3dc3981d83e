#include "actors/http/webhooks/notify/notify_feed.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/json/message_json.hpp"
#include "actors/log.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>

namespace jindou::actors::webhooks {

notify_feed::notify_feed(const feed_services& services, hook which,
                         const std::vector<log_cursor>& at_start)
    : services_(services),
      which_(which),
      positions_(services, which, at_start) {
  // nop
}

void notify_feed::step(bool stopping) {
  positions_.step(stopping);
  std::erase_if(arrears_, [&](auto& x) { return !positions_.leads(x.first); });
  auto now = services_.steady_ms();
  if (busy_ || stopping || !pause_.over(now))
    return;
  auto retry = due_retry(now);
  auto look = now >= next_look_ms_;
  if (!retry && !look)
    return;
  // If a retry and a poll for new messages are both waiting, take turns between
  // them.
  retried_last_ = retry && !(look && retried_last_);
  read(retried_last_ ? retry : std::nullopt, now);
}

bool notify_feed::has_failed(group_id group) const {
  auto i = arrears_.find(group);
  return i != arrears_.end() && i->second.pause.failures() != 0;
}

/// Returns the Raft group whose failed request should be retried next: the one
/// whose retry delay ended first. Returns no value if no delay has ended.
std::optional<group_id> notify_feed::due_retry(std::int64_t now_ms) const {
  std::optional<group_id> res;
  for (auto& [group, x] : arrears_)
    if (x.pause.failures() != 0 && x.pause.over(now_ms)) {
      res = group;
      now_ms = x.pause.until_ms();
    }
  return res;
}

void notify_feed::read(std::optional<group_id> alone, std::int64_t now_ms) {
  auto& chosen = services_.config->webhook;
  auto x = std::make_shared<log_page_request>();
  x->page.cursors = positions_.cursors();
  if (x->page.cursors.empty())
    return;
  for (auto& one : x->page.cursors)
    one.wanted = alone ? one.group == *alone : !has_failed(one.group);
  auto halvings = alone ? arrears_[*alone].pause.failures() : 0;
  x->messages_max = std::max<std::size_t>(
    1, chosen.msg_notify_event_count_per_push >> halvings);
  if (!alone) {
    if (now_ms < next_push_ms_)
      x->messages_min = x->messages_max;
    else
      next_push_ms_ = now_ms + whole_ms(chosen.msg_notify_event_push_interval);
    next_look_ms_ = std::min(next_push_ms_, now_ms + poll_interval_ms);
  }
  x->answer = services_.reply_to<log_page>([this](result<log_page> page) {
    busy_ = false;
    if (page)
      on_page(*std::move(page));
    else
      pause_.fail(services_.steady_ms(), backoff::of_receiver_ms);
  });
  busy_ = true;
  services_.read_log(std::move(x));
}

bool notify_feed::is_mine(const logged_message& x) const {
  auto for_agents = x.channel.type == channel_type::agent
                    && !services_.config->webhook.agent_http_addr.empty();
  return for_agents == (which_ == hook::agent);
}

void notify_feed::on_page(log_page page) {
  positions_.saw(page);
  if (page.more)
    next_look_ms_ = next_push_ms_ = 0;
  batch sent;
  sent.cursors = std::move(page.cursors);
  sent.damaged = page.damaged;
  std::erase_if(page.messages, [this](auto& x) { return !is_mine(x); });
  if (page.messages.empty())
    return pass(sent);
  sent.size = page.messages.size();
  sent.id = page.messages.front().stored.body.message_id;
  for (auto& x : page.messages)
    if (sent.counts[x.group]++ == 0)
      arrears_[x.group].oldest_ms = static_cast<std::int64_t>(x.stored.time);
  auto body = http::json_array(page.messages, [](const logged_message& x) {
    return http::message_json(x.channel, x.stored);
  });
  services_.post(which_, std::move(body),
                 [this, x = std::move(sent)](const response& answer) {
                   on_response(x, answer);
                 });
  busy_ = true;
}

void notify_feed::on_response(const batch& x, const response& answer) {
  busy_ = false;
  if (answer.taken()) {
    services_.stats->add(counter::webhook_reports, x.size);
    pause_ = {};
    return pass(x);
  }
  auto now = services_.steady_ms();
  pause_.fail(now, backoff::of_receiver_ms);
  if (gives_up(x, answer))
    return pass(x);
  for (auto& [group, late] : arrears_)
    if (x.counts.contains(group))
      late.pause.fail(now, backoff::of_report_ms);
}

/// Counts a rejection and returns true if the message is to be dropped because
/// it has reached `webhook.refusals-max`. Only an error status for a request
/// with exactly one message counts. Statuses 429 and 502 to 504 do not count,
/// because they mean that the back end is busy or down.
bool notify_feed::gives_up(const batch& x, const response& answer) {
  auto late = arrears_.find(x.counts.begin()->first);
  auto away = answer.status == 0 || answer.status == 429
              || (answer.status >= 502 && answer.status <= 504);
  if (x.size != 1 || away || late == arrears_.end())
    return false;
  auto refusals = ++late->second.refusals;
  auto most = services_.config->webhook.refusals_max;
  if (most == 0 || refusals < most)
    return false;
  log().warn("[webhook-gave-up] {} skipped message {} because the back end "
             "rejected it {} times (webhook.refusals-max)",
             name_of(which_), x.id, refusals);
  services_.stats->add(counter::webhook_notify_dropped);
  return true;
}

void notify_feed::pass(const batch& x) {
  services_.stats->add(counter::webhook_notify_dropped, x.damaged);
  for (auto& one : x.cursors) {
    if (!one.wanted)
      continue;
    positions_.pass(one.group, one.passed, one.had_messages);
    if (one.passed >= one.applied)
      arrears_.erase(one.group);
    else if (auto i = arrears_.find(one.group); i != arrears_.end())
      i->second = {i->second.oldest_ms, {}, 0};
  }
}

webhook_backlog notify_feed::backlog() const {
  webhook_backlog res{positions_.entries_behind()};
  auto now = services_.now_ms();
  for (auto& [group, x] : arrears_)
    res.lag_ms = std::max(res.lag_ms, now - x.oldest_ms);
  return res;
}

} // namespace jindou::actors::webhooks
