#include "storage/chat/history/retention/seq_search.hpp"

#include "messages/basics/try.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

constexpr message_seq seqs_per_block = position_block::capacity;

/// `log_hint` repeats after this many sequence numbers.
constexpr message_seq hint_period = 65'535;

struct numbered_block {
  std::uint64_t no = 0;
  position_block block;
};

/// Returns the channel's first readable block from `no` on. If there is none
/// below `end`, returns an empty block with the number `end`.
result<numbered_block> first_readable(state_tables& in, rep_t rep,
                                      const channel& of, std::uint64_t no,
                                      std::uint64_t end) {
  for (; no < end; ++no) {
    if (no == of.head.last_seq / seqs_per_block)
      return numbered_block{no, of.head.open};
    auto x
      = in.block(ix_key(rep, of.row.chan_no, static_cast<std::uint32_t>(no)));
    if (x && *x && (*x)->full())
      return numbered_block{no, **std::move(x)};
    if (!x && !is_damage(x.error()))
      return x.error();
  }
  return numbered_block{end, {}};
}

/// Finds the row in `after`, which is the first readable block that does not
/// end before the row, or else in the corrupt blocks from `corrupt_from` to it.
std::optional<message_seq> seq_near(const channel& of, logged_row row,
                                    std::uint64_t corrupt_from,
                                    const numbered_block& after) {
  const message_seq removed_to = of.row.removed_to;
  auto all = after.block.positions();
  for (auto n = after.block.size(); n > 0; --n) {
    auto seq = (after.no * seqs_per_block) + n;
    if (all[n - 1] <= row.pos)
      return all[n - 1] == row.pos && seq > removed_to ? seq : 0;
  }
  auto first = std::max(corrupt_from * seqs_per_block, removed_to) + 1;
  auto last = std::min(after.no * seqs_per_block, of.head.last_seq);
  if (first <= last && (row.hint == 0 || last - first >= hint_period))
    return std::nullopt;
  for (auto seq = first; seq <= last; ++seq)
    if (log_hint(seq) == row.hint)
      return seq;
  return 0;
}

} // namespace

/// Positions increase with sequence numbers, so a binary search works.
result<std::optional<message_seq>> seq_at(state_tables& in, rep_t rep,
                                          const channel& of, logged_row row) {
  auto low = of.row.removed_to / seqs_per_block;
  auto end = (of.head.last_seq + seqs_per_block - 1) / seqs_per_block;
  numbered_block after{end, {}};
  while (low < end) {
    auto middle = low + ((end - low) / 2);
    TRY(next, first_readable(in, rep, of, middle, end));
    if (next.no < end && next.block.last() < row.pos) {
      low = next.no + 1;
      continue;
    }
    if (next.no < end)
      after = std::move(next);
    end = middle;
  }
  return seq_near(of, row, low, after);
}

} // namespace jindou::storage
