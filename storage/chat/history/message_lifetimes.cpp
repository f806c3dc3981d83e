#include "storage/chat/history/message_lifetimes.hpp"

#include "messages/basics/try.hpp"
#include "storage/chat/history/revision_reads.hpp"
#include "storage/sqlite/sqlite_cached_reads.hpp"

#include <algorithm>
#include <functional>

namespace jindou::storage {

namespace {

constexpr std::uint64_t lifetimes_per_block = 64;

/// The memory of a block with its node in the map, and of one pending lifetime
/// with the spare capacity of its vector.
constexpr std::size_t lifetime_block_bytes = 64;
constexpr std::size_t pending_lifetime_bytes = 16;

/// A large record counts as one more read for each page of this size.
constexpr std::size_t record_bytes_per_read = 4'096;

constexpr auto step_limit_text = "the step has read enough records";

std::int64_t lifetime_key(const state& in, const channel& of, message_seq seq) {
  return ix_key(in.mark().rep, of.row.chan_no,
                static_cast<std::uint32_t>((seq - 1) / lifetimes_per_block));
}

std::uint64_t lifetime_bit(std::uint64_t index) {
  return std::uint64_t{1} << index % lifetimes_per_block;
}

} // namespace

bool message_lifetimes::is_step_limit(const error& x) {
  return x.what == fault::full && x.context == step_limit_text;
}

void message_lifetimes::begin_step(std::uint64_t now, bool all_expire) {
  now_ = now;
  all_expire_ = all_expire;
  reads_ = 0;
  exhausted_ = false;
  if (bytes_ > bytes_max_)
    clear();
}

void message_lifetimes::clear() {
  blocks_.clear();
  bytes_ = 0;
}

/// Returns when the message expires in ms since 1970, or 0 if it never does.
result<std::uint64_t> message_lifetimes::read_end(state& in, channel& of,
                                                  message_seq seq) {
  constexpr std::uint64_t never = 0;
  exhausted_ = reads_ >= step_reads_max;
  if (exhausted_)
    return error{fault::full, 0, 0, step_limit_text};
  ++reads_;
  auto rec = facts_record(in, of, seq);
  if (!rec && !is_malformed_page(rec.error()))
    return rec.error();
  if (!rec)
    return never;
  reads_ += rec->size() / record_bytes_per_read;
  auto x = command::decode_append(*rec);
  if (!x || x->expire == 0)
    return never;
  auto head = record::read(*rec);
  return head ? x->end_of_life(head->time, all_expire_) : never;
}

result<bool> message_lifetimes::has_ended(state& in, channel& of,
                                          message_seq seq) {
  auto [at, added] = blocks_.try_emplace(lifetime_key(in, of, seq));
  bytes_ += added ? lifetime_block_bytes : 0;
  auto& [known, ended, pending] = at->second;
  if ((known & lifetime_bit(seq - 1)) == 0) {
    auto end = read_end(in, of, seq);
    if (!end && !exhausted_ && cached_reads::has_missed())
      return false; // The other messages may lack pages too.
    TRY(end);
    known |= lifetime_bit(seq - 1);
    if (*end != 0 && *end < UINT64_MAX / lifetimes_per_block) {
      auto x = *end * lifetimes_per_block + (seq - 1) % lifetimes_per_block;
      pending.insert(std::ranges::upper_bound(pending, x, std::greater{}), x);
      bytes_ += pending_lifetime_bytes;
    }
  }
  while (!pending.empty() && pending.back() / lifetimes_per_block <= now_) {
    ended |= lifetime_bit(pending.back());
    pending.pop_back();
    bytes_ -= pending_lifetime_bytes;
  }
  if (pending.empty())
    pending.shrink_to_fit();
  return (ended & lifetime_bit(seq - 1)) != 0;
}

message_seq message_lifetimes::skip_ended(const state& in, const channel& of,
                                          message_seq seq, bool upwards) const {
  while (seq != 0 && seq <= of.head.last_seq) {
    auto at = blocks_.find(lifetime_key(in, of, seq));
    if (at == blocks_.end() || (at->second.ended & lifetime_bit(seq - 1)) == 0)
      break;
    auto before = (seq - 1) % lifetimes_per_block;
    auto whole = at->second.ended == UINT64_MAX;
    if (upwards)
      seq += whole ? lifetimes_per_block - before : 1;
    else
      seq -= whole ? before + 1 : 1;
  }
  return seq;
}

} // namespace jindou::storage
