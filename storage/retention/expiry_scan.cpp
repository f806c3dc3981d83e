#include "storage/retention/expiry_scan.hpp"

#include "storage/retention/stream_owner.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

/// Returns the seq of the message at a position; 0 if it is hidden, or not yet
/// folded. Positions rise with seqs.
message_seq visible_seq_at(stored_history& in, chan_t chan_no, position pos) {
  auto x = in.channel_at(chan_no).value_or(channel{});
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

void add_expiry(stored_history& in, const message_facts& of,
                command::message_expire x, std::uint64_t now,
                retention_step& out) {
  if (takes_streams(in, of, x.seq, now, out))
    x.client_msg_no = of.client_msg_no;
  out.commands.emplace_back(std::move(x));
  ++out.rows;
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

/// Returns whether the block is done. It stays due until a later look finds the
/// tombstones.
bool expiry_scan::scan_block(stored_history& in, std::uint64_t now,
                             raft::log_index removable, retention_step& out) {
  auto block = in.log_block(next_);
  for (; scanned_ < block.size() && in.outcome(); ++out.reads) {
    if (out.full())
      return false;
    auto i = scanned_++;
    auto x = block.hint(i) != 0 ? in.message_at(block.at(i)) : message_facts{};
    if (x.expires == 0)
      continue;
    earliest_ = std::min(earliest_, x.expires / 1'000);
    if (x.expires > now)
      continue;
    raft::log_index index = next_ * position_block::capacity + i + 1;
    wanted_ = std::max(wanted_, index);
    auto seq
      = index <= removable ? visible_seq_at(in, x.chan_no, block.at(i)) : 0;
    if (seq != 0)
      add_expiry(in, x, {x.chan_no, seq, index, x.id, {}}, now, out);
  }
  if (in.outcome())
    due_[next_] = static_cast<std::uint32_t>(earliest_);
  scanned_ = 0;
  earliest_ = UINT32_MAX;
  return true;
}

} // namespace jindou::storage
