#include "storage/start/covered_rows.hpp"

#include "storage/state/block.hpp"
#include "storage/state/state.hpp"

namespace jindou::storage {

namespace {

bool holds(const position_block& x, position pos) {
  for (unsigned i = 0; i < x.size(); ++i)
    if (x.at(i) == pos)
      return true;
  return false;
}

/// Returns a full block of the log; an empty one if it is damaged.
result<position_block> full_block(statement& row, rep_t rep, std::uint64_t no) {
  auto there = row.bind(log_ix_key(rep, no)).step();
  if (!there)
    return there.error();
  if (!*there)
    return position_block{};
  auto block = position_block::decode(row.blob(0));
  row.reset();
  return block ? *std::move(block) : position_block{};
}

constexpr auto sql = "SELECT b FROM ix WHERE k = ?";

result<bool> covers(connection& db, const replica_start& x, position pos) {
  auto open = position_block::decode(x.cut.log_block);
  if (open && holds(*open, pos))
    return true;
  statement row{db, sql};
  for (auto no = x.cut.applied / position_block::capacity; no-- > 0;) {
    auto block = full_block(row, x.row.rep, no);
    if (!block)
      return block.error();
    if (holds(*block, pos))
      return true;
    if (!block->empty() && block->last() < pos)
      return false;
  }
  return false;
}

} // namespace

result<const replica_start*> covering(connection& db,
                                      const std::vector<replica_start>& among,
                                      position pos) {
  for (auto& x : among) {
    auto found = covers(db, x, pos);
    if (!found)
      return found.error();
    if (*found)
      return &x;
  }
  return nullptr;
}

result<position> last_covered(connection& db, const replica_start& x) {
  auto open = position_block::decode(x.cut.log_block);
  if (open && !open->empty())
    return open->last();
  auto blocks = x.cut.applied / position_block::capacity;
  if (blocks == 0)
    return position{0};
  statement row{db, sql};
  auto last = full_block(row, x.row.rep, blocks - 1);
  if (!last)
    return last.error();
  return last->last();
}

} // namespace jindou::storage
