#include "storage/chat/streams/stream_owner.hpp"

#include "messages/basics/hash.hpp"

#include <algorithm>
#include <vector>

namespace jindou::storage {

namespace {

/// The search for another message with the same `client_msg_no` covers this
/// many messages (64 index blocks) in each direction.
constexpr message_seq same_number_reach = 4'096;

/// Adds the row ids of the channel's messages before and after `seq` to `to`.
/// It reads the channel's index on disk, so it misses recent messages that are
/// not indexed there yet.
void add_neighbours(stored_history& in, const channel& of, message_seq seq,
                    std::vector<journal_entry>& to) {
  constexpr auto capacity = position_block::capacity;
  message_seq hidden = of.row.hidden_to;
  auto passed = std::max(hidden, seq - std::min(seq, same_number_reach));
  auto last
    = std::min(of.head.last_seq, std::max(hidden, seq) + same_number_reach);
  for (passed -= passed % capacity; passed < last; passed += capacity) {
    auto block = in.block_of(of, passed + 1);
    for (unsigned i = 0; i < block.size(); ++i)
      to.push_back(
        {of.row.chan_no, passed + i + 1, block.at(i), block.hint(i)});
  }
}

} // namespace

bool is_shared_with_other(stored_history& in, const message_facts& x,
                          message_seq seq, const message_filter& counts,
                          std::size_t& reads) {
  // Read the journal (recent messages) before the channel's index. In the other
  // order, a concurrent compaction could move messages from the journal to the
  // index, and both reads would miss them.
  auto others = in.uncompacted();
  auto of = in.channel_at(x.chan_no).value_or(channel{});
  add_neighbours(in, of, seq, others);
  reads += others.size() / position_block::capacity;
  const auto& key = of.row.key;
  auto hint = number_hint(hash_of_number(key.type, key.id, x.client_msg_no));
  return std::ranges::any_of(others, [&](const journal_entry& at) {
    if (at.chan_no != x.chan_no || at.hint != hint || at.seq == seq
        || at.seq <= of.row.hidden_to)
      return false;
    ++reads;
    auto other = in.message_at(at.pos);
    return other.streamed && other.client_msg_no == x.client_msg_no
           && counts(other) && !in.has_expired(of, at.seq)
           && !in.is_stream_holder(x.chan_no, at.seq);
  });
}

bool takes_streams(stored_history& in, const message_facts& x, message_seq seq,
                   std::uint64_t now, retention_step& out) {
  // A streamed message has an origin, and its streams may not be on disk yet.
  if (x.streamed ? in.is_stream_holder(x.chan_no, seq)
                 : !in.has_streams(x.chan_no, x.client_msg_no))
    return false;
  auto stays = [now](const message_facts& other) {
    return other.expires == 0 || other.expires > now;
  };
  return !is_shared_with_other(in, x, seq, stays, out.reads);
}

} // namespace jindou::storage
