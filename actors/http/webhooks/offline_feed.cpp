#include "actors/http/webhooks/offline_feed.hpp"

#include "actors/http/api/json/message_json.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/log/sent_id.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>

namespace jindou::actors::webhooks {

namespace {

constexpr std::size_t offline_page_size = 256;
constexpr std::int64_t offline_sweep_ms = 1'000;

/// The history is kept this much longer than `webhook.retry-time`, because the
/// age of a message comes from the wall clock of another node.
constexpr std::int64_t history_slack_ms = 60'000;

/// Returns the memory that a pending `msg.offline` request needs for its
/// receivers. A subscriber list is shared with its channel, so only its
/// pointers count. A list that was sent with the message (a temporary channel)
/// counts in full.
std::size_t held_bytes_of(const channel_key& channel, const uid_parts& parts) {
  auto res = parts.size() * sizeof(uid_parts::value_type);
  if (channel.type == channel_type::temp)
    for (auto& part : parts)
      for (auto& uid : *part)
        res += sizeof(std::string) + uid.size();
  return res;
}

} // namespace

offline_feed::offline_feed(const feed_services& services,
                           const std::vector<log_cursor>& at_start,
                           session_ledger* sessions, delivery_history* history)
    : services_(services),
      sessions_(*sessions),
      history_(*history),
      positions_(services, hook::offline, at_start),
      lists_(services) {
  sessions->on_master_change = [history](std::string_view uid, bool had) {
    history->add_master_change(uid, had);
  };
}

void offline_feed::step(bool stopping) {
  auto now = services_.steady_ms();
  history_.advance(now, whole_ms(services_.config->webhook.retry_time)
                          + history_slack_ms);
  if (now >= next_sweep_ms_) {
    next_sweep_ms_ = now + offline_sweep_ms;
    std::erase_if(fresh_, [this](auto& x) { return shed(*x); });
    std::erase_if(failed_, [this](auto& x) { return shed(*x.second); });
  }
  // Leave half of the connections for `msg.veto` and the other hooks.
  while (in_flight_ < services_.config->webhook.pool_size / 2
         && pause_.over(now)) {
    auto x = next(now);
    if (!x)
      break;
    if (!shed(*x))
      begin(x);
  }
  positions_.step(stopping);
  for (auto& [group, x] : windows_)
    note_loss(*x);
  if (!stopping && !reading_ && now >= next_look_ms_
      && logged_bytes_ < bytes_max)
    read();
}

webhook_backlog offline_feed::backlog() const {
  auto lag_ms = times_.empty() ? 0 : services_.now_ms() - *times_.begin();
  return {positions_.entries_behind() + unlogged_,
          std::max<std::int64_t>(0, lag_ms)};
}

// -- creating reports ---------------------------------------------------------

/// Creates the pending `msg.offline` request (the report) for a message. It
/// copies the data, because a reference would keep the whole batch of log
/// entries in memory.
offline_feed::report_ptr offline_feed::report_of(const channel_key& channel,
                                                 std::string_view sent_id,
                                                 const stored_message& x) {
  auto res = std::make_shared<report>();
  res->channel = channel;
  res->sent_id = sent_id;
  res->from_uid = x.body.from_uid;
  res->json = http::sent_message_json({channel.type, std::string{sent_id}}, x);
  res->sent_ms = static_cast<std::int64_t>(x.time);
  if (x.body.expire != 0)
    res->expires_ms = res->sent_ms + std::int64_t{x.body.expire} * 1'000;
  res->seq = x.seq;
  res->bytes = sizeof(report) + res->json.size();
  return res;
}

void offline_feed::add(const push_content& content,
                       const uid_parts& receivers) {
  if (content.channel.type == channel_type::agent)
    return;
  for (auto& item : content.items) {
    if (unlogged_bytes_ >= bytes_max) {
      services_.stats->add(counter::webhook_offline_dropped);
      continue;
    }
    auto x = report_of(content.channel, content.channel_id, item.stored);
    x->receivers = receivers;
    x->delivered = history_.now();
    x->bytes += held_bytes_of(content.channel, receivers);
    keep(x);
  }
}

void offline_feed::read() {
  log_page_request x;
  x.page.cursors = positions_.cursors();
  if (x.page.cursors.empty())
    return;
  for (auto& one : x.page.cursors) {
    auto& in = windows_[one.group];
    if (!in || in->lost)
      in = std::make_shared<window>(window{one.group, one.passed, {}, false});
    one.passed = in->read;
  }
  next_look_ms_ = services_.steady_ms() + poll_interval_ms;
  if (services_.logs_end_at(x.page.cursors))
    return;
  x.messages_max = offline_page_size;
  reading_ = true;
  services_.loop->start(read_page(std::move(x)));
}

waiting<void> offline_feed::read_page(log_page_request query) {
  auto page = co_await services_.call().read_local(std::move(query));
  reading_ = false;
  if (page)
    on_page(*page);
}

void offline_feed::on_page(const log_page& page) {
  positions_.saw(page);
  if (page.more)
    next_look_ms_ = 0;
  services_.stats->add(counter::webhook_offline_dropped, page.damaged);
  for (const auto& one : page.messages) {
    if (!may_need_report(one))
      continue;
    const auto& [group, index, channel, stored] = one;
    auto x = report_of(channel, sent_id_of(channel, stored.body), stored);
    x->in = windows_.at(group);
    x->index = index;
    keep(x);
  }
  for (auto& x : page.cursors) {
    auto& in = *windows_.at(x.group);
    in.read = x.passed;
    advance(in, x.had_messages);
  }
  while (!fresh_.empty() && shed(*fresh_.front()))
    fresh_.pop_front();
}

bool offline_feed::was_online(std::string_view uid,
                              delivery_history::moment when) const {
  auto had = history_.had_master(uid, when);
  return uid == well_known::system_uid
         || (had ? *had : sessions_.has_master(uid));
}

/// A chat whose two users were online is left out before its JSON is built.
bool offline_feed::may_need_report(const logged_message& x) const {
  if (x.channel.type == channel_type::agent
      || (x.stored.body.flags & command::append_flags::no_fan_out) != 0)
    return false;
  if (x.channel.type != channel_type::person)
    return true;
  auto when = history_.delivery_of(x.group, x.index);
  auto ends = split_channel_id(without_command_suffix(x.channel.id));
  return !when || !ends || !was_online(ends->first, *when)
         || !was_online(ends->second, *when);
}

void offline_feed::keep(const report_ptr& x) {
  fresh_.push_back(x);
  times_.insert(x->sent_ms);
  (x->in ? logged_bytes_ : unlogged_bytes_) += x->bytes;
  if (x->in)
    x->in->open.insert(x->index);
  else
    ++unlogged_;
}

// -- finishing reports --------------------------------------------------------

/// Discards a pending request if its message has expired or is older than
/// `webhook.retry-time`, or if this node no longer leads the message's Raft
/// group. Returns true if the request was discarded.
bool offline_feed::shed(const report& x) {
  auto now = services_.now_ms();
  if ((x.in && note_loss(*x.in))
      || (now >= x.expires_ms && services_.config->retention.expire_on)) {
    finish(x);
    return true;
  }
  if (now - x.sent_ms <= whole_ms(services_.config->webhook.retry_time))
    return false;
  services_.stats->add(counter::webhook_offline_dropped);
  finish(x);
  return true;
}

void offline_feed::finish(const report& x) {
  times_.erase(times_.find(x.sent_ms));
  (x.in ? logged_bytes_ : unlogged_bytes_) -= x.bytes;
  if (!x.in) {
    --unlogged_;
    return;
  }
  x.in->open.erase(x.index);
  advance(*x.in, true);
}

/// Returns true if this node has lost the leadership of the Raft group since it
/// began to read the log entries that `x` tracks. The loss is recorded in `x`,
/// so it still counts if the node becomes the leader again.
bool offline_feed::note_loss(window& x) const {
  x.lost = x.lost || !positions_.leads(x.group);
  return x.lost;
}

void offline_feed::advance(const window& x, bool had_messages) {
  if (!x.lost)
    positions_.pass(x.group, x.open.empty() ? x.read : *x.open.begin() - 1,
                    had_messages);
}

} // namespace jindou::actors::webhooks
