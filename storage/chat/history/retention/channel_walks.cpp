#include "storage/chat/history/retention/channel_walks.hpp"

#include "storage/chat/streams/stream_owner.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

/// One SQL query scans `channels_per_scan` channels. It counts as
/// `reads_per_scan` row reads in the work limit of a retention step.
constexpr chan_t channels_per_scan = 1'024;
constexpr std::size_t reads_per_scan = 16;

/// A message dated further than this (one day) in the future got its time from
/// a wrong clock. Its age counts as unknown.
constexpr std::uint64_t ahead_ms_max = 86'400'000;

enum class message_age { over, young, unknown };

message_age age_of(stored_history& in, channel& of, message_seq seq,
                   const retention_policy& policy, std::uint64_t now) {
  // A tombstone stays as long as its message would have, so that clients can
  // learn of the deletion.
  if (in.has_expired(of, seq)
      && in.revisions({.chan_no = of.row.chan_no, .first = seq, .last = seq})
           .empty())
    return message_age::over;
  if (policy.age_s_max == 0 || now == 0)
    return message_age::young;
  auto x = in.message_in(of, seq);
  if (!x.readable || x.time > now + ahead_ms_max)
    return message_age::unknown;
  auto end = x.time + std::uint64_t{policy.age_s_max} * 1'000;
  return end <= now ? message_age::over : message_age::young;
}

/// Returns a position that is not before the hidden message `seq`, whose own
/// position block is corrupt. Other members may still need that message. The
/// next block is preferred, because `hidden_at` can advance as fast as the
/// trim.
position later_position(stored_history& in, const channel& of,
                        message_seq seq) {
  auto res = in.entry_position(in.checkpoint().hidden_at - 1);
  auto next = std::min(seq + position_block::capacity, of.head.last_seq);
  auto pos = in.position_of(of, next);
  return pos != 0 && (res == 0 || pos < res) ? pos : res;
}

} // namespace

void policy_walk::go_on(stored_history& in, const retention_terms& by,
                        retention_step& out) {
  while (next_ < in.checkpoint().next_chan && !out.full()
         && visit(in, by, out)) {
    ++next_;
    looked_to_ = 0;
  }
  if (next_ >= in.checkpoint().next_chan)
    next_ = 0;
}

/// Hides the messages of the current channel that its policy does not keep.
/// Returns true if the channel is finished.
/// Messages are checked one by one. With a binary search, one message with a
/// wrong time could cause all earlier messages to be hidden. A message of
/// unknown age is hidden together with the next later message that is hidden.
bool policy_walk::visit(stored_history& in, const retention_terms& by,
                        retention_step& out) {
  out.reads += 4;
  auto x = in.channel_at(next_);
  if (!x || x->head.last_seq <= x->row.hidden_to)
    return true;
  auto value = in.policy_of(x->row.key);
  auto policy = policy_in(value).value_or(by.by_default);
  auto last = x->head.last_seq;
  message_seq to = x->row.hidden_to;
  if (policy.count_max != 0 && last > policy.count_max)
    to = std::max(to, last - policy.count_max);
  if (policy != std::exchange(policy_, policy))
    looked_to_ = 0;
  const auto can_expire
    = by.expire || (x->row.flags & command::channel_flags::has_lifetimes) != 0;
  looked_to_
    = policy.age_s_max != 0 || can_expire ? std::max(looked_to_, to) : last;
  for (; looked_to_ < last && !out.full(); ++out.reads) {
    auto age = age_of(in, *x, ++looked_to_, policy, by.now);
    if (age == message_age::over)
      to = looked_to_;
    else if (age == message_age::young)
      looked_to_ = last;
  }
  if (to > x->row.hidden_to) {
    out.commands.emplace_back(command::messages_hide{
      x->row.key, static_cast<std::uint32_t>(to), std::move(value)});
    ++out.rows;
  }
  return looked_to_ >= last;
}

void removal_walk::begin(stored_history& in, raft::log_index trimmed) {
  if (busy() || in.checkpoint().hidden_at == 0)
    return;
  bounds now{
    in.checkpoint().hidden_at, trimmed, in.entry_position(trimmed), {trimmed}};
  now.reported.restrict_to(in.reported());
  if (now == bounds_ && !awaits_compaction_)
    return;
  // Each edit causes a trim, which need not cause a pass over all channels.
  if (now.hidden_at == bounds_.hidden_at && !may_have_hidden_)
    return;
  *this = {};
  bounds_ = now;
  // `request_trim` names the next entry, which can turn out to hide messages.
  may_have_hidden_ = now.hidden_at > in.checkpoint().applied;
  next_ = 1;
}

void removal_walk::go_on(stored_history& in, retention_step& out) {
  auto end = in.checkpoint().next_chan;
  while (next_ < end && !out.full()) {
    out.reads += reads_per_scan;
    auto last = std::min(next_ + channels_per_scan, end) - 1;
    auto found = in.first_with_hidden(next_, last);
    may_have_hidden_ = may_have_hidden_ || found != 0;
    if (found != next_)
      removed_to_ = 0;
    next_ = found != 0 ? found : last;
    if (auto x = in.channel_at(found); x && !visit(in, *x, out))
      return;
    ++next_;
    removed_to_ = 0;
  }
  if (next_ >= end)
    next_ = 0;
}

/// Adds commands that permanently remove those hidden messages of the channel
/// that no member or webhook still needs. Returns true if the channel is
/// finished, and false if `out` has reached its work limit first.
bool removal_walk::visit(stored_history& in, const channel& x,
                         retention_step& out) {
  auto before = std::max(removed_to_, x.row.removed_to);
  command::messages_remove res{x.row.chan_no, before, {}};
  awaits_compaction_ = awaits_compaction_ || x.head.last_seq < x.row.hidden_to;
  auto last = std::min<message_seq>(x.row.hidden_to, x.head.last_seq);
  // Message rows are read only if the channel may have streams. Old rows are
  // expensive to read, because they are not cached and each is in a different
  // page.
  auto streamed = in.may_have_streams(x.row.chan_no);
  const auto reported_at
    = in.entry_position(bounds_.reported.of_channel(x.row.chan_no));
  for (; res.to < last && !out.full(); ++res.to, ++out.rows) {
    auto pos = in.position_of(x, res.to + 1);
    if (!may_go(pos != 0 ? pos : later_position(in, x, res.to + 1),
                reported_at))
      break;
    if (res.to - before == removed_rows_max) {
      before = res.to;
      out.commands.emplace_back(std::exchange(res, {res.chan_no, before, {}}));
    }
    if (!streamed)
      continue;
    auto message = in.message_in(x, res.to + 1);
    if (takes_streams(in, message, res.to + 1, 0, out))
      res.streamed.push_back(std::move(message.client_msg_no));
  }
  removed_to_ = res.to;
  if (res.to != before)
    out.commands.emplace_back(std::move(res));
  return removed_to_ >= last || !out.full();
}

bool removal_walk::may_go(position pos, position reported_at) {
  if (pos == 0 || pos > bounds_.trimmed_at)
    return false;
  // A row is kept until all webhooks have processed it. This includes imported
  // messages, because a webhook would count a missing row as a lost message.
  auto reported = pos <= reported_at;
  awaits_webhook_ = awaits_webhook_ || !reported;
  return reported;
}

} // namespace jindou::storage
