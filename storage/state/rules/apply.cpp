#include "storage/state/rules/apply.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/hash.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/log/command_traits.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/raft/membership.hpp"
#include "messages/wire/frame.hpp"
#include "storage/state/formats/deletion_mark.hpp"
#include "storage/state/formats/expired_seqs.hpp"
#include "storage/state/formats/stream_holders.hpp"
#include "storage/state/rules/apply_retention.hpp"
#include "storage/state/rules/apply_revisions.hpp"
#include "storage/state/rules/apply_social.hpp"
#include "storage/state/rules/apply_tables.hpp"
#include "storage/state/rules/applying.hpp"

#include <algorithm>

namespace jindou::storage {

using command::applied;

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

/// The veto can give a retry another payload than the first attempt, or give
/// two different messages the same one.
bool was_sent_alike(const command::append_message& x,
                    const command::append_message& y) {
  if (is_replaced(x) || is_replaced(y))
    return sent_checksum_of(x) == sent_checksum_of(y);
  return x.payload == y.payload;
}

/// True if the command exists at the level of the group. Rows of earlier
/// versions can contain level 0.
bool has_command(const cut_row& mark, const record::head& head) {
  return command::traits_of(command::op{head.op}).level
         <= std::max(mark.feature_level, first_feature_level);
}

} // namespace

applying::number_hashes applying::hashes_of(const command::append_message& x,
                                            const channel* to) const {
  number_hashes res;
  res.number = hash_in_channel(x, to);
  if (!is_checked(x))
    return res;
  res.sent = hash_of_sent_number(res.number, x.from_uid);
  if (!by_number_alone()) {
    const auto sum = sent_checksum_of(x);
    res.message
      = hash_of_sent_message(res.sent, static_cast<std::uint32_t>(sum),
                             static_cast<std::uint32_t>(sum >> 32));
  }
  // Few hashes, so that some meet: what else would show the missing look.
  JINDOU_MUTANT_POINT("ring-without-rows", res.message = 1 + res.message % 64);
  return res;
}

result<applied> applying::run(byte_span rec) {
  auto finish = [this](const done& x) -> result<applied> {
    if (!x)
      return x.error();
    return res_;
  };
  if (head_.op == static_cast<std::uint8_t>(command::op::append_message)) {
    auto x = command::decode_append(rec);
    return finish(x ? on(*x) : refuse(x.error()));
  }
  // Earlier releases cannot decode later commands, and all replicas must agree.
  if (!has_command(state_.mark(), head_))
    return finish(refuse(errc::corrupt));
  auto x = command::decode(rec);
  if (!x)
    return finish(refuse(x.error()));
  social_rules social{state_, head_, res_, *this};
  auto by_its_rules = [this, &social](const auto& cmd) {
    if constexpr (requires(retention_rules rules) { rules.on(cmd); })
      return retention_rules{state_, head_, res_}.on(cmd);
    else if constexpr (requires(revision_rules rules) { rules.on(cmd); })
      return revision_rules{state_, head_, res_}.on(cmd);
    else if constexpr (requires(table_rules rules) { rules.on(cmd); })
      return table_rules{state_, head_, res_}.on(cmd);
    else if constexpr (requires { social.on(cmd); })
      return social.on(cmd);
    else
      return on(cmd);
  };
  auto outcome = std::visit(by_its_rules, *x);
  return finish(outcome ? social.review_roles() : outcome);
}

// -- messages -----------------------------------------------------------------

result<channel*> applying::find(const command::append_message& x) {
  if (x.chan_no != 0)
    return state_.channels().find(x.chan_no);
  return state_.channels().find(x.channel_type, x.channel_id);
}

result<void> applying::on(const command::append_message& x) {
  // Earlier releases cannot decode such a record, and all replicas must agree.
  if (is_replaced(x) && state_.mark().feature_level < third_feature_level)
    return refuse(errc::corrupt);
  if (x.imported_seq != 0)
    return move_in(x);
  auto found = find(x);
  if (!found)
    return found.error();
  auto* to = *found;
  if (to == nullptr && x.chan_no != 0)
    return refuse(errc::corrupt); // names a channel that nobody has made
  if (to == nullptr && x.channel_id.empty())
    return refuse(errc::invalid_argument);
  auto hash = hashes_of(x, to);
  if (to != nullptr) {
    auto dup = is_duplicate(*to, x, hash);
    if (!dup)
      return dup.error();
    if (*dup)
      return {};
  } else if (state_.mark().next_chan <= chan_no_max) {
    to = state_.channels().make({x.channel_type, std::string{x.channel_id}},
                                head_.time);
  }
  if (to == nullptr || to->head.last_seq >= seq_max)
    return refuse(errc::unavailable);
  store(*to, x, hash);
  if ((x.setting & wire::setting::stream) != 0)
    return begin_stream(state_, res_.chan_no, res_.seq, x);
  return {};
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
    auto same = is_same(to, x, seqs[i]);
    if (!same || *same)
      return same;
  }
  return false;
}

/// Compares with the stored row: a hash alone makes a duplicate only where that
/// row is damaged or removed. Whoever sends again what was acknowledged means
/// that one.
result<bool> applying::is_same(channel& to, const command::append_message& x,
                               message_seq seq) {
  if (seq < to.head.first_seq || seq > to.head.last_seq)
    return false; // of another channel with the same hash
  auto expired = expired_seqs{state_.rows(), to.row}.contains(seq);
  if (!expired)
    return expired.error();
  auto revised = state_.rows().find<revision_row>(to.row.chan_no, seq);
  if (!revised)
    return revised.error();
  // Whether its row is still there differs from node to node.
  if (*revised) {
    mark_deletion(state_, head_.index);
    repeats(to, seq, (*revised)->id);
    return true;
  }
  if (seq <= to.row.hidden_to || *expired) {
    request_trim(state_.mark(), head_.index);
    repeats(to, seq, x.message_id);
    return true;
  }
  return is_same_row(to, x, seq);
}

result<bool> applying::is_same_row(channel& to,
                                   const command::append_message& x,
                                   message_seq seq) {
  auto at = state_.channels().locate(to, seq);
  if (!at)
    return at.error();
  auto rec = state_.channels().record_at(*at);
  if (!rec)
    return rec.error();
  auto first = record::read(*rec)
                 ? command::decode_append(*rec)
                 : jindou::result<command::append_message>{errc::corrupt};
  if (!first) {
    state_.channels().pass_over(to, seq, *at);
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
    state_.ring().add({by_number_alone() ? hash.sent : hash.message,
                       static_cast<std::uint32_t>(head_.log_time / 1'000),
                       static_cast<std::uint32_t>(stored_seq_)},
                      cover);
  }
  res_.chan_no = to.row.chan_no;
  res_.message_id = x.message_id;
  res_.seq = stored_seq_;
  JINDOU_MUTANT_POINT("seq-at-propose",
                      res_.seq = proposal_number::of(head_.proposal).count);
}

// -- the replica's own --------------------------------------------------------

namespace {

/// Digest over results: equal on replicas that decided alike. What the
/// numbers are is part of the replicated state; frozen by a golden test.
std::uint64_t digest(std::uint64_t before, const record::head& head,
                     const applied& x) {
  auto res = before;
  auto add = [&res](std::uint64_t v) {
    res = (res ^ v) * 0x9e3779b97f4a7c15ULL;
    res ^= res >> 32;
  };
  add(head.index);
  add(std::uint64_t{static_cast<std::uint8_t>(head.kind)} << 8 | head.op);
  add(std::uint64_t{static_cast<std::uint8_t>(x.error)} << 8
      | (x.duplicate ? 2U : 0U) | (x.payload_differs ? 1U : 0U));
  add(std::uint64_t{x.chan_no} << 32 | x.changed);
  add(x.message_id);
  add(x.seq);
  return res;
}

/// Every start begins a term, and every cut writes the runs of all.
constexpr std::ptrdiff_t term_runs_max = 64;

void note(cut_row& mark, const record::head& head, applied x) {
  // These are read from the row of the first message, which may be damaged on
  // one replica alone. Digests from before there were others stay as they are.
  if (x.duplicate && mark.window.known()) {
    x.message_id = 0;
    x.payload_differs = false;
  }
  mark.digest = digest(mark.digest, head, x);
  mark.applied = head.index;
  mark.applied_term = head.term;
  mark.log_time = head.log_time;
  if (mark.terms.empty() || mark.terms.back().term != head.term)
    mark.terms.push_back({head.index, head.term});
  if (auto more = std::ssize(mark.terms) - term_runs_max; more > 0)
    mark.terms.erase(mark.terms.begin(), mark.terms.begin() + more);
}

/// Entries that are no commands: of the consensus itself.
result<void> apply_other(cut_row& mark, const record::head& head,
                         byte_span rec) {
  auto body = record::body_of(rec);
  if (head.kind == record::kind::membership) {
    if (auto members = raft::decode_membership(body))
      mark.members = std::move(*members);
  } else if (auto level = level_in(rec)) {
    if (*level > newest_feature_level)
      return error{fault::newer_schema, 0, 0, unknown_level_text(*level)};
    mark.feature_level = std::max(mark.feature_level, *level);
  }
  return {};
}

/// A group without removals keeps a rejected entry until its first one.
result<void> release_rejected(state& s, const record::head& head) {
  auto deleted = control_value(s.rows(), deletion_mark_name);
  if (!deleted)
    return deleted.error();
  if (*deleted || s.mark().hidden_at != 0 || s.mark().keep_from != 0)
    request_trim(s.mark(), head.index);
  return {};
}

/// Asks for a trim of the log if an applied entry must not stay in it.
result<void> release_entry(state& s, const record::head& head, errc outcome) {
  if (head.kind != record::kind::command
      || s.mark().feature_level < second_feature_level
      || !has_command(s.mark(), head))
    return {};
  auto erased = command::traits_of(command::op{head.op}).erased;
  if (erased == command::erased::always)
    mark_deletion(s, head.index);
  if (erased == command::erased::if_rejected && outcome != errc::none)
    return release_rejected(s, head);
  return {};
}

} // namespace

result<applied> apply(state& s, byte_span record, position pos,
                      std::vector<slot_id>& changed) {
  JINDOU_ASSERT(record::has_head(record));
  auto head = record::peek(record);
  JINDOU_ASSERT(head.index == s.mark().applied + 1);
  applied res;
  message_seq stored = 0;
  auto in_turn = s.mark().marks.take(head.proposal);
  JINDOU_MUTANT_POINT("numbers-ignored", in_turn = true);
  if (!in_turn) {
    res.error = errc::unknown;
  } else if (head.kind == record::kind::command) {
    applying step{s, head, pos, changed};
    JINDOU_MUTANT_POINT(
      "apply-twice", if (one_of(40, [] {})) {
        static_cast<void>(applying{s, head, pos, changed}.run(record));
      });
    auto done = step.run(record);
    if (!done)
      return done;
    res = *done;
    stored = step.stored_seq();
  } else {
    if (auto done = apply_other(s.mark(), head, record); !done)
      return done.error();
    res.time = head.time;
  }
  if (auto done = release_entry(s, head, res.error); !done)
    return done.error();
  s.note_entry(head.index, pos, log_hint(stored));
  note(s.mark(), head, res);
  return res;
}

} // namespace jindou::storage
