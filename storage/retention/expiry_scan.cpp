#include "storage/retention/expiry_scan.hpp"

#include "storage/retention/stream_owner.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

/// Returns the sequence number of the channel's message at `pos`. Returns 0 if
/// the message is hidden or journal compaction has not reached it yet.
/// Positions increase with sequence numbers, so a binary search works.
message_seq visible_seq_at(stored_history& in, const channel& x, position pos) {
  auto low = message_seq{x.row.hidden_to} + 1;
  for (auto end = x.head.last_seq + 1; low < end;) {
    auto middle = low + (end - low) / 2;
    auto at = in.position_of(x, middle);
    if (at == pos)
      return middle;
    if (at < pos)
      low = middle + 1;
    else
      end = middle;
  }
  return 0;
}

/// Returns the cost, in rows, that one more expired message adds to the next
/// state checkpoint. The log interleaves channels, and only channels with
/// nearby numbers share table pages. So a channel far from all others in the
/// step costs more.
std::size_t expiry_cost(const retention_step& in, chan_t chan_no) {
  auto near = std::ranges::any_of(in.commands, [=](const command::any& x) {
    return std::get<command::message_expire>(x).chan_no / 64 == chan_no / 64;
  });
  return near || in.commands.empty() ? 1 : 16;
}

} // namespace

void expiry_scan::go_on(stored_history& in, std::uint64_t now,
                        raft::log_index removable, retention_step& out) {
  if (next_ == 0 && end_ != in.checkpoint().applied) {
    // The last block may have gained entries, so forget its due time.
    due_.resize(end_ / position_block::capacity);
    end_ = in.checkpoint().applied;
    due_.resize(end_ / position_block::capacity + 1);
  }
  for (; next_ < due_.size() && !out.full(); ++next_)
    if ((scanned_ != 0 || due_[next_] <= now / 1'000)
        && !scan_block(in, now, removable, out))
      break;
  busy_ = next_ < due_.size();
  next_ = busy_ ? next_ : 0;
}

/// Scans the current position block of the log for expired messages. Returns
/// true if the block is finished. A block stays due until a later scan finds
/// that its expired messages have been removed.
bool expiry_scan::scan_block(stored_history& in, std::uint64_t now,
                             raft::log_index removable, retention_step& out) {
  auto block = in.log_block(next_);
  for (; scanned_ < block.size() && in.outcome(); ++out.reads) {
    if (out.full())
      return false;
    auto i = scanned_++;
    auto x = block.hint(i) != 0 ? in.message_at(block.at(i)) : message_facts{};
    raft::log_index index = next_ * position_block::capacity + i + 1;
    if (x.expires != 0
        && (x.expires > now
            || expire(in, {x, block.at(i), index}, now, removable, out)))
      earliest_ = std::min(earliest_, x.expires / 1'000);
  }
  if (in.outcome())
    due_[next_] = static_cast<std::uint32_t>(earliest_);
  scanned_ = 0;
  earliest_ = UINT32_MAX;
  return true;
}

/// Adds a command that expires an overdue message, if that is possible yet.
/// Returns false if the message is already marked as expired and only its row
/// waits to be erased.
bool expiry_scan::expire(stored_history& in, const overdue& found,
                         std::uint64_t now, raft::log_index removable,
                         retention_step& out) {
  const auto& [x, pos, index] = found;
  wanted_ = std::max(wanted_, index);
  if (index > removable)
    return true;
  auto of = in.channel_at(x.chan_no).value_or(channel{});
  auto seq = visible_seq_at(in, of, pos);
  if (seq == 0)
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
