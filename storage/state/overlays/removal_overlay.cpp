#include "storage/state/overlays/removal_overlay.hpp"

#include "messages/basics/try.hpp"
#include "storage/state/formats/erasure_row.hpp"
#include "storage/state/replica_store.hpp"

#include <utility>

namespace jindou::storage {

result<void> removal_overlay::drop_messages(channel& x, message_seq to) {
  for (auto seq = message_seq{x.row.removed_to} + 1; seq <= to; ++seq) {
    TRY(at, of_.channels().locate(x, seq));
    drop_row(at);
  }
  // Delete the position blocks (index rows that locate 64 messages each) that
  // cover only removed messages. Always start at block 0, because a journal
  // compaction may have written a block again after it was deleted.
  if (auto full = static_cast<std::uint32_t>(to / position_block::capacity))
    blocks_.push_back({table::ix, ix_key(of_.rep(), x.row.chan_no, 0),
                       ix_key(of_.rep(), x.row.chan_no, full - 1)});
  return {};
}

result<void> removal_overlay::drop_entries(raft::log_index to) {
  constexpr auto capacity = position_block::capacity;
  for (auto passed = of_.mark().keep_from; passed < to;) {
    auto block = of_.log_block_of(passed + 1);
    if (!block && !is_damage(block.error()))
      return block.error();
    if (!block)
      drop_row(lost_position);
    for (auto i = static_cast<unsigned>(passed % capacity);
         i < capacity && passed < to; ++i, ++passed)
      if (block && block->hint(i) == 0 && block->at(i) != 0)
        drop_row(block->at(i));
  }
  return {};
}

/// Adds the log row at `pos` to the list of rows to delete later. A corrupt
/// position block gives `lost_position`, and the eraser then searches the row.
void removal_overlay::drop_row(position pos) {
  rows_.push_back(pos);
}

void removal_overlay::seal(state_change& to) {
  if (!rows_.empty())
    to.puts.push_back({table::erasure,
                       {serial_key(of_.rep(), of_.mark().cut_no),
                        encode_erasure(std::exchange(rows_, {}))}});
  if (damage_ != nullptr)
    for (const auto& range : blocks_)
      for (const auto& x : damage_->removed(range))
        to.drops.push_back({table::store_meta, {name_of(x)}});
  to.ranges.insert(to.ranges.end(), blocks_.begin(), blocks_.end());
  blocks_.clear();
}

} // namespace jindou::storage
