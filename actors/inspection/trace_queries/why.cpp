#include "actors/inspection/trace_queries/why.hpp"

#include <algorithm>
#include <iterator>

namespace jindou::actors::inspection {

namespace {

constexpr std::string_view cause_names[]{
  "no such message",
  "not remembered",
  "waits in the user's queue",
  "waits in the channel's queue",
  "waits in the log's queue",
  "refused",
  "outcome unknown",
  "off line",
  "a command",
  "noPersist while off line",
  "banned",
  "removed since",
  "not a member then",
  "sent by this connection itself",
  "waits in the push queue",
  "push queue was full",
  "set aside",
  "slow reader",
  "written and not acknowledged",
  "tries used up",
  "connection lost",
  "marked as delivered",
  "marked as read",
  "conversation deleted",
  "written",
  "acknowledged",
  "no longer stored",
  "deleted",
};
static_assert(std::size(cause_names)
              == static_cast<std::size_t>(cause::deleted) + 1);

/// A client counts as slow only if a push is still unwritten after this time.
constexpr std::int64_t usual_write_us = 1'000'000;

/// The time of a message comes from another node's clock, so a login that is
/// this close to it may have happened after it.
constexpr std::int64_t clock_error_us = 20'000;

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

bool has_flag(const why_facts& x, std::uint32_t flag) {
  return x.kept && (x.kept->flags & flag) != 0;
}

/// Explains a SEND that is not known to be stored.
std::optional<cause> cause_of_send(const message_trace& x) {
  if (!x.is_answered())
    return queue_of(x);
  if (x.verdict == errc::none)
    return std::nullopt;
  if (x.verdict == errc::quarantined)
    return cause::quarantined;
  const auto interrupted
    = x.verdict == errc::lost || x.verdict == errc::stopping;
  return x.verdict == errc::unknown
             || (interrupted && x.end_of(stage::channel_queue) != 0)
           ? cause::outcome_unknown
           : cause::refused;
}

/// True if the user's current membership does not include the message.
bool is_outside_membership(const why_facts& x) {
  return !x.user->member
         || (x.kept && !x.command_channel
             && x.user->joined_after >= x.kept->seq);
}

/// The store has only the current membership. An earlier one is ruled out only
/// if the channel has removed no subscriber since the message.
std::optional<bool> was_receiver_by_store(const why_facts& x) {
  if (!x.kept)
    return std::nullopt;
  const auto& user = *x.user;
  if (is_outside_membership(x)) {
    if (!x.command_channel && user.no_removal_after != 0
        && user.no_removal_after < x.kept->index)
      return false;
  } else if ((!x.command_channel && user.joined_after != 0)
             || (user.joined_at_ms != 0
                 && user.joined_at_ms < x.kept->sent_ms)) {
    return true;
  }
  return std::nullopt;
}

/// A join moves the read position past all earlier messages, so positions count
/// only within one membership.
std::optional<cause> cause_by_marks(const why_facts& x) {
  if (!x.kept || was_receiver(x) != true || is_outside_membership(x))
    return std::nullopt;
  if (x.at->first_change != receipt::change::none
      && was_receiver_by_store(x) != true)
    return std::nullopt;
  if (x.user->deleted_to >= x.kept->seq)
    return cause::conversation_deleted;
  if (x.user->read_to >= x.kept->seq)
    return cause::marked_read;
  if (x.user->delivered_to >= x.kept->seq)
    return cause::marked_delivered;
  return std::nullopt;
}

/// Explains a message that concerned no connection of the user on this node.
cause cause_without_connection(const why_facts& x) {
  const auto receiver = was_receiver(x);
  if (!receiver)
    return cause::not_remembered;
  if (!*receiver)
    return cause::not_a_member_then;
  if (x.no_persist)
    return cause::not_kept;
  if (x.stale)
    return cause::not_remembered;
  if (is_outside_membership(x))
    return cause::removed_since;
  if (x.user->banned)
    return cause::banned;
  return has_flag(x, command::append_flags::sync_once) ? cause::command
                                                       : cause::offline;
}

std::optional<cause> cause_if_not_pushed(const handover& x,
                                         const why_facts& of) {
  const auto closed = x.closed_us != 0;
  const auto sent_us
    = of.at->pushed ? std::min(of.sent_us, of.at->pushed_us) : of.sent_us;
  if (!of.at->complete || of.gone || was_receiver(of) != true
      || x.opened_us > sent_us - (closed || of.way ? 0 : clock_error_us)
      || (closed && x.closed_us < sent_us))
    return std::nullopt;
  if (x.too_slow)
    return cause::slow_reader;
  if (closed)
    return of.at->push_full ? cause::push_queue_full : cause::connection_lost;
  // A message that the log does not deliver can be lost between two nodes.
  const auto relayed
    = !of.way
      && (of.no_persist || has_flag(of, command::append_flags::no_fan_out));
  return relayed ? cause::not_remembered : cause::in_push_queue;
}

cause cause_if_not_written(const handover& x, const why_facts& of) {
  if (x.how == traces::push::set_aside)
    return cause::quarantined;
  if (x.how == traces::push::too_slow || x.too_slow)
    return cause::slow_reader;
  if (x.how == traces::push::gone || x.closed_us != 0)
    return cause::connection_lost;
  return of.now_us - x.pushed_us > usual_write_us ? cause::slow_reader
                                                  : cause::in_push_queue;
}

} // namespace

std::string_view to_string(cause x) {
  return cause_names[static_cast<std::size_t>(x)];
}

cause cause_named(std::string_view text) {
  const auto* at = std::ranges::find(cause_names, text);
  return at == std::end(cause_names)
           ? cause::not_remembered
           : static_cast<cause>(at - std::begin(cause_names));
}

bool denies_delivery(cause x) {
  return x >= cause::offline && x <= cause::connection_lost
         && x != cause::not_a_member_then && x != cause::sent_by_itself;
}

std::optional<bool> was_receiver(const why_facts& x) {
  using namespace command::append_flags;
  if (!x.user || !x.at)
    return std::nullopt;
  if (x.user->fixed)
    return x.user->member;
  if (has_flag(x, imported | no_fan_out))
    return std::nullopt;
  const auto change = x.at->first_change;
  if (!x.at->complete || change == receipt::change::reset)
    return was_receiver_by_store(x);
  return change == receipt::change::none ? x.user->member
                                         : change == receipt::change::left;
}

std::optional<cause> cause_at(const handover& x, const why_facts& of) {
  if (x.acked_us != 0 && (x.pushed || !of.at->complete))
    return cause::acknowledged;
  // The record of a push names all its messages, also the connection's own.
  if (is_own(x, of))
    return cause::sent_by_itself;
  if (!x.pushed)
    return cause_if_not_pushed(x, of);
  const auto written = x.how == traces::push::done && x.written_us != 0;
  if (written && of.no_persist)
    return cause::written;
  if (!of.at->complete)
    return cause::not_remembered;
  if (!written)
    return cause_if_not_written(x, of);
  if (x.closed_us != 0 || x.too_slow)
    return cause::connection_lost;
  auto quiet_us = of.now_us - std::max(x.written_us, x.resent_us);
  if (x.resent >= of.retry_max && quiet_us > of.retry_interval.count())
    return cause::tries_used_up;
  return cause::not_acknowledged;
}

cause cause_of(const why_facts& x) {
  if (x.gone)
    return *x.gone;
  if (const auto send = x.way && !x.kept ? cause_of_send(*x.way) : std::nullopt)
    return *send;
  if (!x.at)
    return x.search_complete && !x.stale ? cause::no_such_message
                                         : cause::not_remembered;
  auto best = cause_by_marks(x);
  for (const auto& link : x.at->links)
    best = std::max(best, cause_at(link, x));
  const auto res = best ? *best : cause_without_connection(x);
  return denies_delivery(res) && !x.at->complete ? cause::not_remembered : res;
}

} // namespace jindou::actors::inspection
