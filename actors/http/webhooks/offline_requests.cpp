// Finds the receivers of the reports of `msg.offline`, and sends the reports.

#include "actors/http/api/json/message_json.hpp"
#include "actors/http/webhooks/offline_body.hpp"
#include "actors/http/webhooks/offline_feed.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

/// Returns the channel whose subscribers receive the messages of `x`.
channel_key list_owner_of(const channel_key& x) {
  return {x.type, std::string{without_command_suffix(x.id)}};
}

} // namespace

/// Returns the next `msg.offline` request to send, or null. After a failure, a
/// new request goes before the retries. Its result shows whether the back end
/// is down or only rejects certain requests.
offline_feed::report_ptr offline_feed::next(std::int64_t now_ms) {
  auto due = !failed_.empty() && failed_.begin()->first <= now_ms;
  if (due && (fresh_.empty() || pause_.failures() == 0))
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
    if (!found)
      on_failure(x, 0);
    else if (!shed(*x))
      on_subscribers(x, **found);
  });
}

/// Derives the receivers of a message from a later list of subscribers, by
/// undoing the changes since its delivery. If the history does not reach back
/// that far, the stored time of joining still excludes later members.
void offline_feed::on_subscribers(const report_ptr& x,
                                  const std::vector<list_member>& members) {
  auto owner = list_owner_of(x->channel);
  auto known = history_.delivery_of(x->in->group, x->index);
  auto when = known.value_or(0);
  if (!known && x->pause.failures() == 0 && !x->split.active())
    services_.stats->add(counter::webhook_offline_inexact);
  auto changed = history_.changed_since(owner, when);
  std::vector<std::string_view> uids;
  for (auto& one : members)
    if (!changed.contains(one.uid)
        && (known || static_cast<std::int64_t>(one.since) <= x->sent_ms))
      uids.emplace_back(one.uid);
  for (auto [uid, subscribed] : changed)
    if (subscribed && owner.type != channel_type::person)
      uids.push_back(uid);
  add_named_receivers(owner, uids);
  prepare(x, std::move(uids), when);
}

/// Sends the `msg.offline` request if one of the receivers `uids` was offline
/// and the message can still be read. As in v2, if only the sender was offline,
/// the request is sent with an empty list.
void offline_feed::prepare(const report_ptr& x,
                           std::vector<std::string_view> uids,
                           delivery_history::moment when) {
  std::erase_if(uids, [&](auto uid) { return was_online(uid, when); });
  if (uids.empty())
    return finish(*x);
  std::erase(uids, x->from_uid);
  x->split.select(uids);
  auto body = offline_body(
    x->json, uids, services_.config->channel.subscriber_compress_of_count,
    services_.node);
  if (x->seq == 0)
    return post(x, std::move(body));
  ++in_flight_;
  services_.loop->start(check_and_post(x, std::move(body)));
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
  auto json = http::sent_message_json({x->channel.type, x->sent_id},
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
  auto done = [this, x, bytes = body.size()](const response& answer) {
    --in_flight_;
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
  pause_ = {};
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
  // Requests that fail at the same time increase the backoff only once.
  if (!bad_body && pause_.over(now))
    pause_.fail(now, backoff::of_receiver_ms);
  // A message that is not stored, such as a typing indicator, is useless later
  // and is not retried.
  if (x->seq == 0 || (bad_body && logged_bytes_ >= bytes_max)) {
    services_.stats->add(counter::webhook_offline_dropped);
    return finish(*x);
  }
  x->pause.fail(now, backoff::of_report_ms);
  failed_.emplace(x->pause.until_ms(), x);
}

} // namespace jindou::actors::webhooks
