#include "actors/inspection/trace_queries/why.hpp"

#include <algorithm>
#include <array>

namespace jindou::actors::inspection {

std::string_view to_string(cause x) {
  static constexpr std::array<std::string_view, 21> names{
    "no such message",
    "refused",
    "set aside",
    "noPersist while off line",
    "a command",
    "not a member then",
    "removed since",
    "sent by this connection itself",
    "off line",
    "waits in the user's queue",
    "waits in the channel's queue",
    "waits in the log's queue",
    "waits in the push queue",
    "push queue was full",
    "slow reader",
    "written and not acknowledged",
    "tries used up",
    "connection lost",
    "written",
    "acknowledged",
    "not remembered",
  };
  return names.at(static_cast<std::size_t>(x));
}

namespace {

/// Returns the queue in which a message is waiting, as a result for the shell
/// command `why`. Call it only for a message whose sender has no response yet.
cause queue_of(const message_trace& x) {
  switch (x.reached()) {
  case stage::log:
  case stage::apply:
    return cause::in_log;
  case stage::channel_queue:
    return cause::in_channel_queue;
  default:
    return cause::in_user_queue;
  }
}

bool is_own(const handover& x, const why_facts& of) {
  return of.way && !of.way->over_http
         && of.way->trip >> 32 == trip_of(x.to, 0) >> 32;
}

bool is_command(const why_facts& x) {
  return (x.way && x.way->sync_once) || (x.kept && x.kept->sync_once);
}

/// Explains, for the shell command `why`, why a message was not pushed to any
/// connection of the user.
cause cause_if_not_pushed(const why_facts& x) {
  using change = receipt::change;
  if (x.at->first_change == change::joined)
    return cause::not_a_member_then;
  if (x.member == false)
    return x.at->first_change == change::left ? cause::removed_since
                                              : cause::not_a_member_then;
  if (x.at->push_full)
    return cause::push_queue_full;
  if (!x.remembered)
    return cause::not_remembered;
  if (!x.at->pushed && x.push_expected)
    return cause::in_push_queue;
  if (x.way && x.way->no_persist)
    return cause::not_kept;
  return is_command(x) ? cause::command : cause::offline;
}

} // namespace

std::optional<cause> cause_at(const handover& x, const why_facts& of) {
  if (!x.pushed)
    return is_own(x, of) ? std::optional{cause::sent_by_itself} : std::nullopt;
  if (x.acked_us != 0)
    return cause::acknowledged;
  if (x.how == traces::push::set_aside)
    return cause::quarantined;
  if (x.how == traces::push::too_slow || x.too_slow)
    return cause::slow_reader;
  if (x.how == traces::push::gone || x.closed_us != 0)
    return cause::connection_lost;
  if (x.written_us == 0)
    return cause::slow_reader;
  if (of.way && of.way->no_persist)
    return cause::written;
  auto quiet_us = of.now_us - std::max(x.written_us, x.resent_us);
  if (x.resent >= of.retry_max && quiet_us > of.retry_interval.count())
    return cause::tries_used_up;
  return cause::not_acknowledged;
}

std::string reason_of(const message_trace& x, bool store_full) {
  auto in_log = x.end_of(stage::channel_queue) != 0;
  auto in_channel = x.end_of(stage::permission) != 0;
  std::string where = in_log       ? "the Raft log"
                      : in_channel ? "the channel actor"
                                   : "the sender's user actor";
  switch (x.verdict) {
  case errc::denied:
    return "The sender is on the deny list.";
  case errc::not_allowed:
    return "The sender is not on the allow list.";
  case errc::not_subscribed:
    return "The sender is not a subscriber of the channel.";
  case errc::send_banned:
    return "The sender is banned from sending to any channel.";
  case errc::vetoed:
    return "The back end rejected the message.";
  case errc::forbidden_payload:
    return "The payload breaks the rule of auth.strict-payloads.";
  case errc::banned:
    return "The channel is banned.";
  case errc::disbanded:
    return "The channel is disbanded.";
  case errc::rate_limited:
    return "The sender exceeded a rate limit.";
  case errc::busy:
    return "The queue of " + where + " was full.";
  case errc::unavailable:
    // A full disk causes the error `unavailable` even before the message
    // reaches the Raft log.
    if (store_full)
      return "The disk of the store is full.";
    if (in_log)
      return "The Raft log did not accept the message.";
    return "The message was not processed in time by " + where + ".";
  default:
    return "The message was rejected by " + where + ": "
           + std::string{to_string(x.verdict)};
  }
}

/// Determines why the user did or did not receive the message. If the user has
/// several connections, the connection on which the delivery got furthest
/// decides. This relies on the order of the values in `cause`.
cause cause_of(const why_facts& x) {
  if (x.way && !x.way->is_answered() && !x.kept)
    return queue_of(*x.way);
  if (x.way && x.way->verdict == errc::quarantined)
    return cause::quarantined;
  if (x.way && x.way->verdict != errc::none && !x.kept)
    return cause::refused;
  if (!x.way && !x.kept)
    return cause::no_such_message;
  if (!x.at)
    return cause::not_remembered;
  std::optional<cause> best;
  for (auto& link : x.at->links)
    best = std::max(best, cause_at(link, x));
  return best ? *best : cause_if_not_pushed(x);
}

} // namespace jindou::actors::inspection
