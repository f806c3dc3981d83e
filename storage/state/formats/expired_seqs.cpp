#include "storage/state/formats/expired_seqs.hpp"

#include "messages/basics/try.hpp"
#include "storage/varint.hpp"

#include <algorithm>
#include <numeric>
#include <span>
#include <utility>

namespace jindou::storage {

namespace {

constexpr std::uint64_t seqs_per_child(unsigned level) {
  return std::uint64_t{1} << (8 * level);
}

constexpr std::uint8_t child_at(unsigned level, std::uint64_t index) {
  return static_cast<std::uint8_t>(index / seqs_per_child(level));
}

/// Returns the number of a tree node: 2 bits for the level, then 24 bits for
/// the node's index in that level. The number is stored on disk, so this layout
/// must never change.
constexpr std::uint32_t node_no_at(unsigned level, std::uint64_t index) {
  return level << 24
         | static_cast<std::uint32_t>(index / seqs_per_child(level + 1));
}

constexpr bool needs_row(unsigned level, std::uint64_t total) {
  return total != 0 && total != seqs_per_child(level + 1);
}

/// Decodes a tree node's counts into `to` and returns their sum. Returns 0 if
/// the bytes are malformed or a count exceeds `most`.
std::uint64_t decode_counts(byte_span bytes, std::uint64_t most,
                            std::span<std::uint32_t> to) {
  std::size_t at = 0;
  std::uint64_t sum = 0;
  for (auto& count : to) {
    std::uint64_t x = 0;
    if (at < bytes.size() && (!read_varint(bytes, at, x) || x > most))
      return 0;
    count = static_cast<std::uint32_t>(x);
    sum += x;
  }
  return at == bytes.size() ? sum : 0;
}

} // namespace

result<bool> expired_seqs::contains(message_seq seq) {
  if (of_.expired == 0)
    return false;
  TRY(load_path(seq - 1));
  return path_[0].counts[child_at(0, seq - 1)] != 0;
}

result<message_seq> expired_seqs::kept_to(message_seq seq) {
  if (of_.expired == 0)
    return seq;
  TRY(load_path(seq));
  auto res = seq;
  for (unsigned level = 0; level < levels; ++level) {
    auto before = std::span{path_[level].counts}.first(child_at(level, seq));
    res -= std::accumulate(before.begin(), before.end(), message_seq{0});
  }
  return res;
}

result<message_seq> expired_seqs::nth_kept(message_seq n) {
  if (of_.expired == 0 || n == 0)
    return n;
  std::uint64_t index = 0;
  std::uint64_t total = of_.expired;
  for (auto level = levels; level-- > 0 && total != 0;) {
    TRY(load(level, index, total));
    auto width = seqs_per_child(level);
    for (auto count : path_[level].counts) {
      total = count;
      if (n <= width - count)
        break;
      n -= width - count;
      index += width;
    }
  }
  return index + n;
}

result<message_seq> expired_seqs::last_kept(message_seq seq,
                                            message_seq skipped) {
  TRY(n, kept_to(seq));
  return nth_kept(n - std::min(n, skipped));
}

result<void> expired_seqs::mark(message_seq seq, bool expired) {
  auto index = seq - 1;
  TRY(load_path(index));
  if ((path_[0].counts[child_at(0, index)] != 0) == expired)
    return {};
  auto total = expired ? ++of_.expired : --of_.expired;
  for (auto level = levels; level-- > 0;) {
    auto& count = path_[level].counts[child_at(level, index)];
    count = expired ? count + 1 : count - 1;
    store(level, std::exchange(total, count));
  }
  return {};
}

/// Loads the tree node of `level` that covers `index`. `total` is the count
/// that the parent holds for this node.
result<void> expired_seqs::load(unsigned level, std::uint64_t index,
                                std::uint64_t total) {
  auto& to = path_[level];
  auto no = node_no_at(level, index);
  if (to.no == no)
    return {};
  to.no = UINT32_MAX;
  if (needs_row(level, total)) {
    TRY(row, tables_.find<expired_row>(ix_key(0, of_.chan_no, no)));
    if (!row
        || decode_counts(row->counts, seqs_per_child(level), to.counts)
             != total)
      return damaged("counts of expired messages");
  } else {
    to.counts.fill(static_cast<std::uint32_t>(total / to.counts.size()));
  }
  to.no = no;
  return {};
}

result<void> expired_seqs::load_path(std::uint64_t index) {
  std::uint64_t total = of_.expired;
  for (auto level = levels; level-- > 0;) {
    TRY(load(level, index, total));
    total = path_[level].counts[child_at(level, index)];
  }
  return {};
}

void expired_seqs::store(unsigned level, std::uint64_t total) {
  const auto& from = path_[level];
  byte_vector bytes;
  auto left = needs_row(level, total) ? total : 0;
  for (std::size_t i = 0; left != 0; left -= from.counts[i++])
    append_varint(bytes, from.counts[i]);
  const auto key = ix_key(0, of_.chan_no, from.no);
  if (bytes.empty())
    tables_.drop<expired_row>(key);
  else
    tables_.put(expired_row{key, std::move(bytes)});
}

} // namespace jindou::storage
