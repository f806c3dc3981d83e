#include "messages/basics/channel_flags.hpp"
#include "messages/basics/hash.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/basics/try.hpp"
#include "messages/wire/frame.hpp"
#include "storage/chat/conversations/apply_mentions.hpp"
#include "storage/chat/files/file_holds.hpp"
#include "storage/chat/groups/rules/apply_group_erasure.hpp"
#include "storage/chat/groups/rules/apply_notes.hpp"
#include "storage/chat/groups/rules/channel_status.hpp"
#include "storage/chat/groups/rules/watcher_chats.hpp"
#include "storage/chat/history/apply_retention.hpp"
#include "storage/chat/history/apply_revisions.hpp"
#include "storage/chat/polls/poll_rules.hpp"
#include "storage/chat/streams/answers.hpp"
#include "storage/chat/streams/stream_holders.hpp"
#include "storage/chat/threads/card_rules.hpp"
#include "storage/chat/threads/thread_rules.hpp"
#include "storage/state/formats/expired_seqs.hpp"
#include "storage/state/formats/first_lifetime.hpp"
#include "storage/state/formats/line_runs.hpp"
#include "storage/state/formats/own_messages.hpp"
#include "storage/state/rules/applying.hpp"

#include <algorithm>

// Stores a new message, or finds the earlier message of which it is a retry.

namespace jindou::storage {

namespace {

/// Of the client's number in its channel; 0 if there is none.
std::uint64_t hash_in_channel(const command::append_message& x,
                              const channel* to) {
  if (x.client_msg_no.empty())
    return 0;
  auto id = to != nullptr ? std::string_view{to->row.key.id} : x.channel_id;
  auto type = to != nullptr ? to->row.key.type : x.channel_type;
  return hash_of_number(type, id, x.client_msg_no);
}

bool is_checked(const command::append_message& x) {
  return !x.client_msg_no.empty()
         && (x.flags & command::append_flags::no_duplicate_check) == 0;
}

bool is_replaced(const command::append_message& x) {
  return (x.flags & command::append_flags::replaced) != 0;
}

std::uint64_t sent_checksum_of(const command::append_message& x) {
  return is_replaced(x) ? x.sent_checksum
                        : command::payload_checksum(x.payload);
}

/// True if `sent_checksum` is that of the payload with sorted members. No node
/// proposes that before the cluster has chosen feature level 8.
bool has_sorted_checksum(const command::append_message& x) {
  return is_replaced(x) && (x.flags & command::append_flags::once) != 0;
}

std::uint64_t hash_with_checksum(std::uint64_t sent, std::uint64_t sum) {
  return hash_of_sent_message(sent, static_cast<std::uint32_t>(sum),
                              static_cast<std::uint32_t>(sum >> 32));
}

std::uint64_t bytes_checksum_of(const command::append_message& x) {
  return has_sorted_checksum(x) ? command::payload_checksum(x.payload)
                                : sent_checksum_of(x);
}

/// The second hash of a message with a sorted checksum. An attempt of a client,
/// or one from before feature level 8, has only this one.
std::uint64_t hash_of_bytes(std::uint64_t sent,
                            const command::append_message& x) {
  return hash_with_checksum(sent, bytes_checksum_of(x));
}

/// The veto can give a retry another payload than the first attempt, or give
/// two different messages the same one.
bool was_sent_alike(const command::append_message& x,
                    const command::append_message& y) {
  if (is_replaced(x) || is_replaced(y))
    return sent_checksum_of(x) == sent_checksum_of(y)
           || bytes_checksum_of(x) == bytes_checksum_of(y);
  return x.payload == y.payload;
}

/// Gives the channel actor the verdict on the channel's last message, `x`, and
/// says whether that is a quiet press.
result<void> add_press_results(state& in, channel& of,
                               const command::append_message& x,
                               command::applied& to) {
  if (x.reply.choice == 0)
    return {};
  TRY(run, line_runs{in, of.row}.press_run_of(of.head.last_seq));
  to.card_sender = run.card_sender;
  TRY(press, report_press(in, of, x));
  to.press = press;
  return {};
}

/// Tells reads and retention where to look for messages that have expired.
result<void> note_lifetime(state& in, raft::log_index index, channel& to,
                           const command::append_message& x) {
  using command::channel_flags::has_lifetimes;
  if ((x.details.flags & command::detail_flags::expires) == 0
      || (to.row.flags & has_lifetimes) != 0
      || in.mark().feature_level < tenth_feature_level)
    return {};
  to.row.flags |= has_lifetimes;
  in.channels().touch(to);
  TRY(first, control_value(in.rows(), first_lifetime_name));
  if (!first)
    put_control(in.rows(), first_lifetime_name, std::to_string(index));
  return {};
}

/// Stores the mentions, the thread and the files of the channel's last message,
/// notes a system line, a card or a poll, and begins the message's streams.
result<void> add_rows_of_message(state& in, const record::head& head,
                                 channel& to, const command::append_message& x,
                                 command::applied& res) {
  const auto seq = to.head.last_seq;
  TRY((line_runs{in, to.row}.add(seq, x)));
  TRY(note_lifetime(in, head.index, to, x));
  if (!x.mentions.empty())
    TRY(add_mentions(in, to, seq, x));
  if (x.reply.parent_seq != 0)
    TRY(add_to_thread(in, to, x));
  add_card(in, to, x);
  add_poll(in, to, x);
  if (!x.file_keys.empty())
    TRY((file_holds{in, head}.replace_uses(to.row, seq, x)));
  if ((x.setting & wire::setting::stream) != 0) {
    TRY(begin_stream(in, to.row.chan_no, seq, x));
    TRY((answer_book{in, head}.begin(to, x)));
  }
  return add_press_results(in, to, x, res);
}

/// Returns why `x` cannot be stored in `to`, which is null for a new channel.
errc why_not_stored(const state& in, const command::append_message& x,
                    const channel* to) {
  if (to != nullptr && command::channel_flags::is_erasing(to->row.flags))
    return errc::group_erasing;
  if (to == nullptr && x.chan_no != 0)
    return errc::corrupt; // names a channel that nobody has made
  if (to == nullptr && x.channel_id.empty())
    return errc::invalid_argument;
  const auto is_kept
    = to != nullptr
        ? is_kept_for_notes(in, to->row.key.type, to->row.key.id, to)
        : is_kept_for_notes(in, x.channel_type, x.channel_id, nullptr);
  return is_kept ? errc::reserved_for_notes : errc::none;
}

result<void> note_sender_of(state& in, channel& to,
                            const command::append_message& x) {
  TRY(note_kept_unread(in, to, x));
  return note_watcher_message(in, to.row, x.from_uid);
}

} // namespace

applying::number_hashes applying::hashes_of(const command::append_message& x,
                                            const channel* to) const {
  number_hashes res;
  res.number = hash_in_channel(x, to);
  if (!is_checked(x))
    return res;
  res.sent = hash_of_sent_number(res.number, x.from_uid);
  if (!by_number_alone())
    res.message = hash_with_checksum(res.sent, sent_checksum_of(x));
  // Few hashes, so that some meet: what else would show the missing look.
  JINDOU_MUTANT_POINT("ring-without-rows", res.message = 1 + res.message % 64);
  return res;
}

result<channel*> applying::find(const command::append_message& x) {
  if (x.chan_no != 0)
    return state_.channels().find(x.chan_no);
  return state_.channels().find(x.channel_type, x.channel_id);
}

result<void> applying::on(const command::append_message& x) {
  if (!fits_level(x, state_.mark()))
    return refuse(errc::corrupt);
  if (x.imported_seq != 0)
    return move_in(x);
  TRY(found, find(x));
  auto* to = found;
  REFUSE_IF(why_not_stored(state_, x, to));
  auto hash = hashes_of(x, to);
  TRY(dup, to != nullptr ? is_duplicate(*to, x, hash) : result<bool>{false});
  if (dup)
    return {};
  // The channel actor has checked this, but perhaps before the freeze.
  if (to != nullptr && is_frozen_for(to->row, x))
    return refuse(errc::frozen);
  if (to == nullptr && state_.mark().next_chan <= chan_no_max)
    to = state_.channels().make({x.channel_type, std::string{x.channel_id}},
                                head_.time);
  if (to == nullptr || to->head.last_seq >= seq_max)
    return refuse(errc::unavailable);
  TRY(note_sender_of(state_, *to, x));
  store(*to, x, hash);
  if (stored_seq_ == 1)
    pending_.first_message(to->row.key);
  return add_rows_of_message(state_, head_, *to, x, res_);
}

result<bool> applying::is_duplicate(channel& to,
                                    const command::append_message& x,
                                    const number_hashes& hash) {
  if (hash.sent == 0)
    return false;
  JINDOU_MUTANT_POINT("impure-apply", if (pos_ % 2 == 0) return false);
  auto& ring = state_.ring();
  ring.expire(static_cast<std::uint32_t>(head_.log_time / 1'000));
  auto look = [&](std::uint64_t what, hash_cover cover) -> result<bool> {
    if (what == 0 || !ring.holds(cover))
      return false;
    return is_stored(to, x, what);
  };
  auto found = look(hash.message, hash_cover::payload);
  if (found && !*found && has_sorted_checksum(x))
    found = look(hash_of_bytes(hash.sent, x), hash_cover::payload);
  if (found && !*found)
    found = look(hash.sent, hash_cover::sender);
  if (found && !*found)
    found = look(hash.number, hash_cover::number);
  return found;
}

result<bool> applying::is_stored(channel& to, const command::append_message& x,
                                 std::uint64_t hash) {
  dedupe_ring::candidates seqs;
  auto n = state_.ring().find(hash, seqs);
  for (std::size_t i = 0; i < n; ++i) {
    TRY(same, is_same(to, x, seqs[i]));
    if (same)
      return true;
  }
  return false;
}

/// Compares `x` with the stored message. If that row is damaged or removed, an
/// equal hash is enough, because the client is probably retrying a message that
/// was already acknowledged.
result<bool> applying::is_same(channel& to, const command::append_message& x,
                               message_seq seq) {
  if (seq < to.head.first_seq || seq > to.head.last_seq)
    return false; // of another channel with the same hash
  TRY(last, last_erasure_of(state_, to.row));
  if (seq <= last.to_seq)
    return false;
  TRY(expired, expired_seqs{state_.rows(), to.row}.contains(seq));
  TRY(revised, state_.rows().find<revision_row>(to.row.chan_no, seq));
  // Whether its row is still there differs from node to node.
  if (revised) {
    mark_deletion(state_, head_.index);
    repeats(to, seq, revised->id);
    return true;
  }
  if (seq <= to.row.hidden_to || expired) {
    request_trim(state_.mark(), head_.index);
    repeats(to, seq, x.message_id);
    return true;
  }
  return is_same_row(to, x, seq);
}

result<bool> applying::is_same_row(channel& to,
                                   const command::append_message& x,
                                   message_seq seq) {
  TRY(at, state_.channels().locate(to, seq));
  TRY(rec, state_.channels().record_at(at));
  auto first = record::read(rec)
                 ? command::decode_append(rec)
                 : jindou::result<command::append_message>{errc::corrupt};
  if (!first) {
    state_.channels().pass_over(to, seq, at);
    repeats(to, seq, x.message_id); // nobody knows the id that it had
    return true;
  }
  auto same = first->from_uid == x.from_uid
              && first->client_msg_no == x.client_msg_no
              && (by_number_alone() || was_sent_alike(*first, x));
  JINDOU_MUTANT_POINT("ring-without-rows", same = true);
  if (!same)
    return false;
  res_.payload_differs = !was_sent_alike(*first, x);
  repeats(to, seq, first->message_id);
  return true;
}

void applying::repeats(const channel& to, message_seq seq, message_id id) {
  res_.duplicate = true;
  res_.chan_no = to.row.chan_no;
  res_.message_id = id;
  res_.seq = seq;
}

void applying::store(channel& to, const command::append_message& x,
                     const number_hashes& hash) {
  state_.channels().append(
    to, pos_, hash.number == 0 ? std::uint16_t{0} : number_hint(hash.number),
    x.from_uid);
  stored_seq_ = to.head.last_seq;
  to.last_id = x.message_id;
  to.last_entry = head_.index;
  if ((x.flags & command::append_flags::imported) == 0)
    state_.mark().last_id = std::max(state_.mark().last_id, x.message_id);
  if (hash.sent != 0) {
    auto cover = by_number_alone() ? hash_cover::sender : hash_cover::payload;
    const auto time = static_cast<std::uint32_t>(head_.log_time / 1'000);
    const auto seq = static_cast<std::uint32_t>(stored_seq_);
    state_.ring().add({by_number_alone() ? hash.sent : hash.message, time, seq},
                      cover);
    if (has_sorted_checksum(x))
      state_.ring().add({hash_of_bytes(hash.sent, x), time, seq});
  }
  res_.chan_no = to.row.chan_no;
  res_.message_id = x.message_id;
  res_.seq = stored_seq_;
  JINDOU_MUTANT_POINT("seq-at-propose",
                      res_.seq = proposal_number::of(head_.proposal).count);
}

} // namespace jindou::storage
