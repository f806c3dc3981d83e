#include "storage/retention/expiry_scan.hpp"

#include "storage/retention/stream_owner.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

/// Returns the seq of the message at a position; 0 if it is hidden, or not yet
/// folded. Positions rise with seqs.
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

/// Returns what one more message costs the cut, in rows. The log goes from
/// channel to channel, and only neighbours share the pages of their tables.
std::size_t expiry_cost(const retention_step& in, chan_t chan_no) {
  auto near = std::ranges::any_of(in.commands, [=](const command::any& x) {
    return std::get<command::message_expire>(x).chan_no / 64 == chan_no / 64;
  });
  return near || in.commands.empty() ? 1 : 16;
}

} // namespace

void expiry_scan::go_on(stored_history& in, std::uint64_t now,
                        raft::log_index removable, retention_step& out) {
  if (next_ == 0 && end_ != in.cut().applied) {
    due_.resize(end_ / position_block::capacity); // the open one has grown
    end_ = in.cut().applied;
    due_.resize(end_ / position_block::capacity + 1);
  }
  for (; next_ < due_.size() && !out.full(); ++next_)
    if ((scanned_ != 0 || due_[next_] <= now / 1'000)
        && !scan_block(in, now, removable, out))
      break;
  busy_ = next_ < due_.size();
  next_ = busy_ ? next_ : 0;
}

/// Returns whether the block is done. It stays due until a later look finds its
/// messages gone.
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

/// Returns false if that is done, and only the row waits to be erased.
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
