#include "storage/chat/history/message_lookup.hpp"

#include "messages/basics/hash.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/threads/card_digests.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/wire/frame.hpp"
#include "storage/chat/history/apply_retention.hpp"
#include "storage/chat/history/readable_seqs.hpp"
#include "storage/chat/history/revision_reads.hpp"
#include "storage/chat/streams/answers.hpp"
#include "storage/chat/streams/stream_holders.hpp"
#include "storage/state/formats/expired_seqs.hpp"

#include <algorithm>
#include <bitset>

namespace jindou::storage {

namespace {

/// These limits keep the work for one response at about 2 ms.
constexpr std::size_t stream_bytes_enough = 1 << 20;
constexpr std::size_t stream_rows_enough = 512;
constexpr std::size_t hint_blocks_max = 256;

/// The maximum number of possible matches that one search by `client_msg_no`
/// returns. The requester must read one log record to verify each of them.
constexpr std::size_t candidates_max = 16;

using hint_set = std::bitset<1 << 16>;

/// Searches one position block (an index row for 64 messages) for possible
/// matches of a `client_msg_no`. Adds each unexpired message whose 16-bit hash
/// is in `wanted` to `to`. The search goes backwards from the sequence number
/// `to.rest`, and lowers `to.rest` to where it must continue.
result<void> add_candidates(const result<const position_block*>& block,
                            const hint_set& wanted, expired_seqs& expired,
                            number_candidates& to) {
  if (!block && !is_damage(block.error()))
    return block.error();
  auto left
    = static_cast<unsigned>((to.rest - 1) % position_block::capacity) + 1;
  for (; left > 0 && to.seqs.size() < candidates_max; --left, --to.rest) {
    if (!block || !wanted[(*block)->hint(left - 1)])
      continue;
    TRY(gone, expired.contains(to.rest));
    if (!gone)
      to.seqs.push_back(to.rest);
  }
  TRY(next, expired.last_kept(to.rest));
  to.rest = next;
  return {};
}

/// Describes the message `seq` if it has the number `client_msg_no`, or if it
/// is corrupt and may have it. Otherwise the `seq` of the result is 0.
result<stream_owner> owner_with_number(state& in, channel& of, message_seq seq,
                                       std::string_view client_msg_no) {
  auto rec = facts_record(in, of, seq);
  if (!rec && !is_malformed_page(rec.error()))
    return rec.error();
  const auto x = command::decode_append(rec ? byte_span{*rec} : byte_span{});
  if (!x)
    return stream_owner{.seq = seq};
  if (x->client_msg_no != client_msg_no)
    return stream_owner{};
  return stream_owner{.seq = seq,
                      .id = x->message_id,
                      .from_uid = std::string{x->from_uid},
                      .is_streamed = (x->setting & wire::setting::stream) != 0};
}

result<std::vector<stream_state>> wanted_streams(const fetch_streams& what,
                                                 std::size_t i, state& in,
                                                 const channel_row& of) {
  const auto& number = what.client_msg_nos[i];
  const auto seq = i < what.seqs.size() ? what.seqs[i] : 0;
  if (!what.event_sender)
    return streams_for_readers(in.rows(), in.mark().feature_level, of, seq,
                               number);
  TRY(name, streams_name_for(in, of, {number, *what.event_sender, seq, true}));
  if (!name)
    return std::vector<stream_state>{};
  return streams_of(in.rows(), of.chan_no, *name);
}

} // namespace

result<std::vector<std::vector<stream_state>>>
view_of(const fetch_streams& what, state& of) {
  std::vector<std::vector<stream_state>> res;
  TRY(found, of.channels().find(what.channel.type, what.channel.id));
  if (found == nullptr) {
    res.resize(what.client_msg_nos.size());
    return res;
  }
  std::size_t bytes = 0;
  std::size_t rows = 0;
  for (std::size_t i = 0; i < what.client_msg_nos.size(); ++i) {
    TRY(all, wanted_streams(what, i, of, found->row));
    for (const auto& x : all)
      bytes += x.content_bytes();
    rows += 1 + all.size();
    res.push_back(std::move(all));
    if (bytes >= stream_bytes_enough || rows >= stream_rows_enough)
      break;
  }
  return res;
}

result<std::vector<seq_span>> view_of(const fetch_id_spans& what, state& of) {
  TRY(found, of.channels().find(what.channel.type, what.channel.id));
  if (found == nullptr)
    return std::vector<seq_span>(what.ids.size());
  const auto& row = found->row;
  seq_span own{message_seq{row.moved_to} + 1, found->head.last_seq};
  std::vector<seq_span> res(what.ids.size(), own);
  for (std::size_t i = 0; row.moved_to != 0 && i < res.size(); ++i) {
    TRY(seq, imported_seq(of.rows(), row.chan_no, what.ids[i]));
    if (seq != 0)
      res[i] = {seq, seq};
  }
  return res;
}

result<number_candidates> view_of(const fetch_candidates& what,
                                  replica_store& of) {
  number_candidates res;
  const auto& key = what.channel;
  TRY(found, of.channels().find(key.type, key.id));
  if (found == nullptr)
    return res;
  hint_set wanted;
  for (const auto& x : what.client_msg_nos)
    wanted.set(number_hint(hash_of_number(key.type, key.id, x)));
  res.rest = std::min(what.up_to, found->head.last_seq);
  auto enough = std::min(what.client_msg_nos.size(), candidates_max);
  expired_seqs expired{of.rows(), found->row};
  for (std::size_t blocks = 0;
       blocks < hint_blocks_max && res.rest > 0 && res.seqs.size() < enough;
       ++blocks) {
    auto block = of.channels().block_of(*found, res.rest);
    TRY(add_candidates(block, wanted, expired, res));
  }
  if (res.rest <= found->row.hidden_to)
    res.rest = 0;
  return res;
}

result<stream_owner> view_of(const fetch_stream_owner& what, replica_store& of,
                             message_lifetimes* lifetimes) {
  stream_owner res;
  TRY(some,
      view_of(
        fetch_candidates{what.channel, {what.client_msg_no}, what.up_to, {}},
        of));
  TRY(found, of.channels().find(what.channel.type, what.channel.id));
  if (found == nullptr)
    return res;
  auto& in = *found;
  res.may_be_removed = in.row.hidden_to != 0 || in.row.expired != 0;
  readable_seqs readable{of, in, lifetimes};
  for (auto seq : some.seqs) {
    TRY(owner, owner_with_number(of, in, seq, what.client_msg_no));
    if (owner.seq == 0)
      continue;
    TRY(owns, readable.contains(seq));
    if (owns) {
      owner.may_be_removed = res.may_be_removed;
      return std::move(owner);
    }
    res.may_be_removed = true;
  }
  // If no message can be gone, an event is accepted with or without an owner.
  // So the rest of a long channel need not be searched.
  res.rest = res.may_be_removed || readable.has_lifetimes() ? some.rest : 0;
  return res;
}

result<bool> view_of(const fetch_readable::message& what, state& of,
                     message_lifetimes* lifetimes) {
  TRY(found, of.channels().find(what.channel.type, what.channel.id));
  if (found == nullptr || what.seq == 0 || what.seq > found->head.last_seq)
    return true;
  TRY(revised,
      of.rows().revisions(
        {.chan_no = found->row.chan_no, .first = what.seq, .last = what.seq}));
  if (!revised.empty())
    return result<bool>{false};
  return readable_seqs{of, *found, lifetimes}.contains(what.seq);
}

result<message_seq> view_of(const fetch_read_to& what, state& of,
                            message_lifetimes* lifetimes) {
  TRY(found, of.channels().find(what.channel.type, what.channel.id));
  if (found == nullptr)
    return message_seq{0};
  return readable_seqs{of, *found, lifetimes}.before_unread(
    std::min(what.last, found->head.last_seq), what.unread,
    sender_digest(what.uid));
}

result<std::string> view_of(const fetch_note& what, state& of) {
  TRY(found, control_value(of.rows(), what.name));
  return std::move(found).value_or("");
}

result<retention_view> view_of(const fetch_retention& what, state& of) {
  return retention_of(of, what.channel);
}

} // namespace jindou::storage
