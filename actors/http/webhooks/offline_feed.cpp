#include "actors/http/webhooks/offline_feed.hpp"

#include "actors/chat/groups/social_reads.hpp"
#include "actors/http/webhooks/offline_body.hpp"
#include "actors/services/log_feeds/rejection.hpp"
#include "messages/chat/history/sent_id.hpp"
#include "messages/dialects.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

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
                           session_ledger* sessions, delivery_history* history,
                           task_inbox* inbox)
    : services_(services),
      history_(*history),
      inbox_(*inbox),
      offline_(sessions, history),
      log_(services, hook::offline, at_start,
           [this](const log_page& x) { on_page(x); }),
      lists_(services) {
  sessions->counts_slaves
    = has_rule(*services.config, dialect_rule::slave_session_is_online);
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
         && pace_.may_send(now)) {
    auto x = next(now);
    if (!x)
      break;
    if (!shed(*x))
      begin(x);
  }
  log_.step(stopping, logged_bytes_ < bytes_max);
}

waiting<void> offline_feed::settle(settling& wait) {
  const auto paused = [this] { return !pace_.may_send(services_.steady_ms()); };
  co_await log_.settle(wait, paused);
  co_await wait.until_ended(lag_of(hook::offline), untried_, paused);
  wait.note_postponed(times_.size() > untried_.size(), retry_of(hook::offline));
}

webhook_backlog offline_feed::backlog() const {
  const auto now = services_.now_ms();
  auto lag_ms = times_.empty() ? 0 : now - *times_.begin();
  webhook_backlog res{log_.positions().entries_behind() + unlogged_,
                      std::max<std::int64_t>(0, lag_ms)};
  // At the memory limit, the messages of all users wait in the log.
  if (logged_bytes_ < bytes_max)
    res.shared_lag_ms
      = std::max(failures_.lag_ms(services_.steady_ms()),
                 fresh_.empty() ? 0 : now - fresh_.front()->since_ms);
  return res;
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
  res->is_of_back_end
    = (x.body.flags & command::append_flags::of_back_end) != 0;
  res->json = offline_message_json(*services_.config, channel, sent_id, x);
  res->sent_ms = static_cast<std::int64_t>(x.time);
  if (const auto end
      = x.body.end_of_life(x.time, services_.config->retention.expire_on))
    res->expires_ms = static_cast<std::int64_t>(end);
  res->seq = x.seq;
  res->bytes = sizeof(report) + res->json.size();
  return res;
}

void offline_feed::add(const push_content& content,
                       const uid_parts& receivers) {
  if (content.channel.type == channel_type::agent
      || has_rule(*services_.config, dialect_rule::offline_skips_commands))
    return;
  for (auto& item : content.items) {
    if (unlogged_bytes_ >= bytes_max) {
      services_.stats->add(counter::webhook_offline_dropped);
      services_.stats->add(counter::webhook_service_losses);
      continue;
    }
    auto x = report_of(content.channel, content.channel_id, item.stored);
    x->receivers = receivers;
    x->delivered = history_.now();
    x->bytes += held_bytes_of(content.channel, receivers);
    keep(x);
  }
}

void offline_feed::on_page(const log_page& page) {
  inbox_.run();
  services_.stats->add(counter::webhook_offline_dropped, page.damaged);
  services_.stats->add(counter::webhook_service_losses, page.damaged);
  for (const auto& one : page.messages) {
    if (!offline_.may_have_any(one)
        || (is_command_channel(one.channel.id)
            && has_rule(*services_.config,
                        dialect_rule::offline_skips_commands)))
      continue;
    auto x = report_of(one.channel, sent_id_of(one.channel, one.stored.body),
                       one.stored);
    x->in = log_.open(one);
    x->index = one.index;
    keep(x);
  }
  while (!fresh_.empty() && shed(*fresh_.front()))
    fresh_.pop_front();
}

void offline_feed::keep(const report_ptr& x) {
  fresh_.push_back(x);
  x->number = untried_.begin();
  x->since_ms = std::min(x->sent_ms, services_.now_ms());
  times_.insert(x->since_ms);
  (x->in ? logged_bytes_ : unlogged_bytes_) += x->bytes;
  if (!x->in)
    ++unlogged_;
}

// -- sending reports ----------------------------------------------------------

/// Returns the next `msg.offline` request to send, or null. After a failure, a
/// new request goes before the retries. Its result shows whether the back end
/// is down or only rejects certain requests.
offline_feed::report_ptr offline_feed::next(std::int64_t now_ms) {
  auto due = !failed_.empty() && failed_.begin()->first <= now_ms;
  if (due && (fresh_.empty() || !pace_.is_failing()))
    return failed_.extract(failed_.begin()).mapped();
  if (fresh_.empty())
    return nullptr;
  auto res = std::move(fresh_.front());
  fresh_.pop_front();
  return res;
}

void offline_feed::begin(const report_ptr& x) {
  if (!x->in) {
    std::vector<std::string_view> uids;
    for (auto& part : x->receivers)
      uids.insert(uids.end(), part->begin(), part->end());
    return prepare(x, std::move(uids), x->delivered);
  }
  if (x->channel.type == channel_type::person)
    return on_subscribers(x, {});
  ++in_flight_;
  lists_.find(list_owner_of(x->channel), [this, x](const auto& found) {
    --in_flight_;
    inbox_.run();
    if (!found)
      on_failure(x, 0);
    else if (!shed(*x))
      on_subscribers(x, **found);
  });
}

void offline_feed::on_subscribers(const report_ptr& x,
                                  const std::vector<list_member>& members) {
  const auto owner = list_owner_of(x->channel);
  auto known = history_.delivery_of(x->in->group, x->index);
  if (!known && x->pause.failures() == 0 && !x->split.active())
    services_.stats->add(counter::webhook_offline_inexact);
  prepare(x, offline_.receivers_at(owner, members, known, x->sent_ms),
          known.value_or(0));
}

/// Sends the `msg.offline` request if one of the receivers `uids` was offline
/// and the message can still be read. If only the sender was offline, the
/// dialect decides whether the request is sent with an empty list.
void offline_feed::prepare(const report_ptr& x,
                           std::vector<std::string_view> uids,
                           delivery_history::moment when) {
  offline_.keep_offline(uids, when);
  if (has_rule(*services_.config, dialect_rule::offline_has_no_empty_list))
    std::erase(uids, x->from_uid);
  if (uids.empty())
    return finish(*x);
  std::erase(uids, x->from_uid);
  x->split.select(uids);
  auto body = offline_body(x->json, uids, *services_.config, services_.node);
  ++in_flight_;
  services_.loop->start(
    add_muted(x, std::move(body), {uids.begin(), uids.end()}));
}

waiting<void> offline_feed::add_muted(report_ptr x, std::string body,
                                      std::vector<std::string> uids) {
  auto call = services_.call();
  const auto muting = co_await read_muting_users(call, x->channel);
  if (muting)
    add_muted_uids(body, std::move(uids), *muting);
  if (muting && x->seq != 0)
    co_return co_await check_and_post(std::move(x), std::move(body));
  --in_flight_;
  if (muting)
    post(x, std::move(body));
  else
    on_failure(x, 0);
}

/// The check needs no read of the message, and nearly all messages pass it.
waiting<void> offline_feed::check_and_post(report_ptr x, std::string body) {
  auto call = services_.call();
  fetch_readable query;
  query.messages.push_back({x->channel, x->seq});
  result<std::vector<bool>> as_sent = errc::unavailable;
  // Without a read lease, this node may have missed an edit or a deletion.
  if (call.has_read_lease(data_owner::channel(x->channel)))
    as_sent = co_await call.read_local(std::move(query));
  if (as_sent && !as_sent->front())
    co_return co_await post_latest(std::move(x), std::move(body));
  --in_flight_;
  if (!as_sent)
    on_failure(x, 0);
  else if (!shed(*x))
    post(x, std::move(body));
}

/// Puts the edited message into `body`, which begins with the members of
/// `x->json`. If the history no longer has the message, nothing is sent.
waiting<void> offline_feed::post_latest(report_ptr x, std::string body) {
  history_request query{{x->channel, x->seq, x->seq, 1}, {}};
  const auto found = co_await services_.call().read_local(std::move(query));
  --in_flight_;
  if (!found)
    co_return on_failure(x, 0);
  if (found->messages.empty())
    co_return finish(*x);
  auto json = offline_message_json(*services_.config, x->channel, x->sent_id,
                                   found->messages.front());
  body.replace(0, x->json.size() - 1, json, 0, json.size() - 1);
  auto& total = x->in ? logged_bytes_ : unlogged_bytes_;
  total = total - x->json.size() + json.size();
  x->bytes = x->bytes - x->json.size() + json.size();
  x->json = std::move(json);
  if (!shed(*x))
    post(x, std::move(body));
}

void offline_feed::post(const report_ptr& x, std::string body) {
  auto done = [this, x, bytes = body.size(),
               sent_ms = services_.steady_ms()](const response& answer) {
    --in_flight_;
    if (answer.taken()) {
      failures_.accept(sent_ms);
      failures_.remove(x->from_uid + '@' + x->sent_id);
    }
    on_response(x, answer, bytes);
  };
  services_.post(hook::offline, std::move(body), std::move(done));
  ++in_flight_;
}

void offline_feed::on_response(const report_ptr& x, const response& answer,
                               std::size_t body_bytes) {
  if (answer.too_large() && x->split.halve(body_bytes, x->json.size()))
    return fresh_.push_front(x);
  if (!answer.taken())
    return on_failure(x, answer.status);
  pace_.accept();
  if (x->split.accept())
    return fresh_.push_front(x);
  services_.stats->add(counter::webhook_reports);
  finish(*x);
}

/// Schedules a retry of a failed `msg.offline` request or drops it. Any client
/// can send a message that the back end cannot parse (status 400, 413 or 422).
/// Such a failure does not delay other requests, and the request is dropped if
/// the memory limit is reached.
void offline_feed::on_failure(const report_ptr& x, unsigned status) {
  auto now = services_.steady_ms();
  auto bad_body = status == 400 || status == 413 || status == 422;
  if (!bad_body)
    pace_.fail(now);
  note_cause(*x, status);
  untried_.end(x->number);
  // A message that is not stored, such as a typing indicator, is useless later
  // and is not retried.
  if (x->seq == 0 || (bad_body && logged_bytes_ >= bytes_max)) {
    count_drop(true);
    return finish(*x);
  }
  x->pause.fail(now, backoff::of_report_ms);
  failed_.emplace(x->pause.until_ms(), x);
}

/// A user can invent any number of receivers, and the back end can use one
/// sender for all its messages.
void offline_feed::note_cause(const report& x, unsigned status) {
  const auto now = services_.steady_ms();
  shared_lag::item wait{
    .name = x.from_uid + '@' + x.sent_id,
    .user = x.from_uid,
    .other_user = x.sent_id,
    .is_outage = fails_for_all({status}),
    // Even an item that is dropped at once has waited.
    .since_ms
    = now - std::max<std::int64_t>(services_.now_ms() - x.since_ms, 1),
    .forget_ms = now + (2 * backoff::of_report_ms)
                 + whole_ms(services_.config->webhook.timeout)};
  if (x.is_of_back_end)
    std::swap(wait.user, wait.other_user);
  failures_.add(std::move(wait), now);
}

// -- finishing reports --------------------------------------------------------

/// Discards a pending request if its message has expired or is older than
/// `webhook.retry-time`, or if this node no longer leads the message's Raft
/// group. Returns true if the request was discarded.
bool offline_feed::shed(const report& x) {
  auto now = services_.now_ms();
  if ((x.in && log_.note_loss(*x.in)) || now >= x.expires_ms) {
    finish(x);
    return true;
  }
  if (now - x.since_ms <= whole_ms(services_.config->webhook.retry_time))
    return false;
  count_drop(x.pause.failures() != 0);
  finish(x);
  return true;
}

/// Only a report that has failed itself can be the doing of its user.
void offline_feed::count_drop(bool has_failed) {
  services_.stats->add(counter::webhook_offline_dropped);
  if (!has_failed || failures_.lag_ms(services_.steady_ms()) > 0)
    services_.stats->add(counter::webhook_service_losses);
}

void offline_feed::finish(const report& x) {
  times_.erase(times_.find(x.since_ms));
  untried_.end(x.number);
  (x.in ? logged_bytes_ : unlogged_bytes_) -= x.bytes;
  if (x.in)
    x.in->close(x.index);
  else
    --unlogged_;
}

} // namespace jindou::actors::webhooks
