#include "storage/chat/history/retention/expiry_scan.hpp"

#include "storage/chat/streams/stream_owner.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

/// Estimates the disk cost, in rows, of marking one more message as expired.
/// Only channels with nearby numbers share table pages. So the cost is higher
/// if no command in `in` concerns a nearby channel yet.
std::size_t expiry_cost(const retention_step& in, chan_t chan_no) {
  auto near = std::ranges::any_of(in.commands, [=](const command::any& x) {
    return std::get<command::message_expire>(x).chan_no / 64 == chan_no / 64;
  });
  return near || in.commands.empty() ? 1 : 16;
}

/// Returns the facts of the message that the log entry `index` has stored. They
/// come from its revision if its row is erased.
message_facts facts_of_entry(stored_history& in, logged_row row,
                             raft::log_index index, bool has_hints) {
  auto res = row.hint != 0 ? in.message_at(row.pos) : message_facts{};
  // A rebuilt block has no hint for an erased row.
  if (res.readable || (row.hint == 0 && has_hints))
    return res;
  auto found = in.revisions(
    {.by = revision_range::order::entry, .first = index, .last = index});
  return found.empty() ? message_facts{}
                       : in.revised_message(found[0].chan_no, found[0].seq);
}

} // namespace

void expiry_scan::go_on(stored_history& in, std::uint64_t now,
                        raft::log_index removable, retention_step& out) {
  if (next_ == 0 && end_ != in.checkpoint().applied) {
    // The last block of log entries may have grown, so it must be scanned
    // again.
    due_.resize(end_ / position_block::capacity);
    end_ = in.checkpoint().applied;
    due_.resize(end_ / position_block::capacity + 1);
  }
  next_ = std::max(next_, first_block_);
  for (; next_ < due_.size() && !out.full(); ++next_)
    if ((scanned_ != 0 || due_[next_] <= now / 1'000)
        && !scan_block(in, now, removable, out))
      break;
  busy_ = next_ < due_.size();
  next_ = busy_ ? next_ : 0;
}

/// Looks for expired messages in the next block of 64 log entries, and adds
/// commands that remove them to `out`. Returns false if `out` reached its work
/// limit before the end of the block. A block with expired messages is scanned
/// again in every pass, until the messages have been removed.
bool expiry_scan::scan_block(stored_history& in, std::uint64_t now,
                             raft::log_index removable, retention_step& out) {
  auto block = in.log_block(next_);
  auto has_hints = !block.empty();
  if (!has_hints)
    block = in.rebuilt_log_block(next_);
  for (; scanned_ < block.size() && in.outcome(); ++out.reads) {
    if (out.full())
      return false;
    auto i = scanned_++;
    raft::log_index index = next_ * position_block::capacity + i + 1;
    auto x = facts_of_entry(in, {block.at(i), block.hint(i)}, index, has_hints);
    const logged_row row{block.at(i),
                         has_hints ? block.hint(i) : std::uint16_t{0}};
    if (x.expires != 0
        && (x.expires > now
            || expire(in, {x, row, index}, now, removable, out)))
      earliest_ = std::min(earliest_, x.expires / 1'000);
  }
  if (in.outcome())
    due_[next_] = static_cast<std::uint32_t>(earliest_);
  scanned_ = 0;
  earliest_ = UINT32_MAX;
  return true;
}

/// Adds a command that removes a message whose lifetime has ended, unless it is
/// too early to remove it. Returns false if the message is already marked as
/// expired, so that it needs no further check.
bool expiry_scan::expire(stored_history& in, const overdue& found,
                         std::uint64_t now, raft::log_index removable,
                         retention_step& out) {
  const auto& [x, row, index] = found;
  wanted_ = std::max(wanted_, index);
  const auto is_reported = index <= in.reported().of_channel(x.chan_no);
  if (!is_reported)
    unreported_ = {x.chan_no, index};
  if (index > removable || !is_reported)
    return true;
  auto of = in.channel_at(x.chan_no).value_or(channel{});
  auto seq = x.seq != 0 ? x.seq : in.seq_of(of, row);
  if (seq <= of.row.hidden_to)
    return true;
  if (in.has_expired(of, seq))
    return false;
  out.rows += expiry_cost(out, x.chan_no);
  auto streamed = takes_streams(in, x, seq, now, out) ? x.client_msg_no : "";
  out.commands.emplace_back(
    command::message_expire{x.chan_no, seq, index, x.id, std::move(streamed)});
  return true;
}

} // namespace jindou::storage
