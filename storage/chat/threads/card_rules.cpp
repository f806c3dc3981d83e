#include "storage/chat/threads/card_rules.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/threads/card.hpp"
#include "messages/chat/threads/card_state.hpp"
#include "messages/chat/threads/card_terms.hpp"
#include "messages/chat/threads/reply_claim.hpp"
#include "messages/wire/frame.hpp"
#include "storage/chat/history/revision_reads.hpp"
#include "storage/chat/marks/mark_reads.hpp"
#include "storage/chat/threads/card_terms_rules.hpp"
#include "storage/chat/threads/thread_reads.hpp"
#include "storage/state/formats/line_runs.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

using keyed::card_clue_row;
using keyed::first_press_row;
using maybe_card = std::optional<card_state>;

/// A tally edits its card for each vote. Beyond this version, no new quote
/// becomes a clue, so a press without a version is rejected more often.
constexpr std::uint32_t versions_with_clues_max = 100;

/// The same for labels. A press is quiet only with a known label, and most
/// voters see an earlier one.
constexpr std::uint32_t versions_with_labels_max = 100'000;

/// In a group up to this size, a press is news for everybody.
constexpr std::uint64_t members_who_follow_presses_max = 10;

bool judges_presses(state& in) {
  return in.mark().feature_level >= eighth_feature_level;
}

bool offers_text(state& in) {
  return in.mark().feature_level >= tenth_feature_level;
}

result<maybe_card> stored_card(state& in, const channel& of, message_seq seq) {
  TRY(found, in.rows().find<keyed::card_row>(of.row.key, seq));
  return found ? card_state::decode(found->state) : std::nullopt;
}

/// The earlier versions of a card from before level 8 are not known. So only a
/// quote can show that a press without a version was made on the present one.
void distrust_labels(keyed_tables& rows, const keyed::card_row& card,
                     const card_digests& digests) {
  for (const auto& x : digests.buttons)
    for (const auto clue : clues_of_press(x.choice, x.label, 0))
      rows.put(card_clue_row{card.channel, card.seq, clue});
}

/// Derives the state of a card from before level 8, whose record is `rec`.
result<maybe_card> earlier_card(state& in, const channel& of, message_seq seq,
                                byte_span rec, message_seq judged_after) {
  const auto message = intact_message(rec);
  const auto digests = message ? digests_of_card(*message) : std::nullopt;
  if (!digests)
    return maybe_card{};
  TRY(edited, in.rows().find<revision_row>(of.row.chan_no, seq));
  auto res
    = card_state::of(*digests, edited ? edited->version : 0, judged_after);
  if (edited)
    distrust_labels(in.rows(), {of.row.key, seq}, *digests);
  for (const auto& x : digests->buttons) {
    TRY(row, in.rows().find<first_press_row>(of.row.key, seq, std::string{},
                                             x.choice));
    if (row)
      res.note_valid(x.choice, row->press);
  }
  return maybe_card{std::move(res)};
}

/// Below level 8, a user who could not see the card `seq` took its first place
/// with a press that is no choice. This frees that place.
result<void> drop_hidden_first(state& in, channel& of, message_seq seq,
                               card_state& card) {
  if (card.first == 0 || card.first > card.judged_after)
    return {};
  TRY(bytes, current_record(in, of, card.first));
  const auto press = bytes ? intact_message(*bytes) : std::nullopt;
  if (!press)
    return {};
  TRY(joined, joined_after(in, of.row.key, std::string{press->from_uid}));
  if (seq <= joined && joined < card.first)
    card.first = card.first_choice = 0;
  return {};
}

result<std::vector<card_clue>> find_clues(keyed_tables& rows,
                                          const keyed::card_row& card,
                                          std::span<const std::uint64_t> all) {
  std::vector<card_clue> res;
  for (const auto clue : all) {
    TRY(row, rows.find<card_clue_row>(card.channel, card.seq, clue));
    if (row)
      res.push_back({clue, row->offer, row->text});
  }
  return res;
}

bool takes_new_clue(const card_state& old, std::uint64_t clue) {
  const auto is_its_label = [clue](const button_state& x) {
    return label_clue(x.choice, x.label) == clue;
  };
  return old.version <= versions_with_clues_max || old.find(clue) != nullptr
         || (old.version <= versions_with_labels_max
             && std::ranges::any_of(old.buttons, is_its_label));
}

/// Keeps the clues of a version that an edit replaces.
result<void> keep_clues(keyed_tables& rows, const keyed::card_row& card,
                        const card_state& old) {
  for (auto x : old.clues()) {
    TRY(found, find_clues(rows, card, std::span(&x.clue, 1)));
    if (!found.empty())
      x = x.merged_with(found.front());
    else if (!takes_new_clue(old, x.clue))
      continue;
    rows.put(card_clue_row{card.channel, card.seq, x.clue, x.offer, x.text});
  }
  return {};
}

result<press_judgement> judge_press(state& in, channel& of,
                                    const command::append_message& x,
                                    card_state& card) {
  using namespace command::detail_flags;
  if (x.from_uid.empty() || x.from_uid == well_known::system_uid)
    return press_judgement{press_verdict::no_user};
  // The quote of another press reveals the id of a hidden card.
  if ((x.details.flags & history_since_join) != 0) {
    TRY(joined, joined_after(in, of.row.key, std::string{x.from_uid}));
    if (x.reply.parent_seq <= joined)
      return press_judgement{press_verdict::hidden_card};
  }
  TRY(terms, load_terms(in, of, x.reply.parent_seq, card));
  if (!may_press(terms, x.from_uid))
    return press_judgement{press_verdict::not_named};
  if ((x.details.flags & names_version) != 0)
    return judge_named_version(in, of, x, card);
  TRY(earlier, find_clues(in.rows(), {of.row.key, x.reply.parent_seq},
                          clues_of_press(x.reply.choice, x.details.label,
                                         x.details.quote)));
  return card.judge(x.reply.choice, x.details, earlier);
}

/// Stores `x`, unless its user has pressed that button after `ended_to`.
result<void> note_first_press(keyed_tables& rows, const first_press_row& x,
                              message_seq ended_to) {
  TRY(earlier, rows.find<first_press_row>(x.channel, x.seq, x.uid, x.choice));
  if (!earlier || earlier->press <= ended_to)
    rows.put(x);
  return {};
}

/// If this node's copy of the parent is corrupt, it accepts the claim. It then
/// agrees with the other replicas on each true claim.
result<void> add_press_of_level_7(state& in, const channel& of,
                                  const command::append_message& x,
                                  byte_span parent) {
  const auto is_chosen = [&x](const card_button& one) {
    return choice_digest(one.id) == x.reply.choice;
  };
  if (const auto card = intact_message(parent)) {
    const auto buttons = buttons_of(*card);
    if (!buttons || std::ranges::none_of(*buttons, is_chosen))
      return {};
  }
  for (const auto& uid : {std::string{x.from_uid}, std::string{}})
    TRY(note_first_press(
      in.rows(),
      {of.row.key, x.reply.parent_seq, uid, x.reply.choice, of.head.last_seq},
      0));
  return {};
}

result<void> store_verdict(keyed_tables& rows, const keyed::press_row& x,
                           const std::string& uid, card_state& card) {
  rows.put(x);
  const auto* button = card.find(x.choice);
  const auto counts = button != nullptr && is_valid(x.verdict);
  if (counts)
    card.note_valid(x.choice, x.press);
  rows.put(keyed::card_row{x.channel, x.seq, card.encode()});
  if (x.verdict == press_verdict::card_changed
      || x.verdict == press_verdict::version_unknown)
    rows.put(keyed::outdated_press_row{x.channel, x.seq, uid, x.press});
  if (!counts)
    return {};
  rows.drop<keyed::outdated_press_row>(x.channel, x.seq, uid);
  return note_first_press(rows, {x.channel, x.seq, uid, x.choice, x.press},
                          button->ended_to);
}

result<bool> has_known_label(keyed_tables& rows, const channel_key& channel,
                             const command::append_message& x,
                             const card_state& card) {
  if (shows_label(card, x.reply.choice, x.details, false))
    return true;
  TRY(had,
      rows.has<card_clue_row>(channel, message_seq{x.reply.parent_seq},
                              label_clue(x.reply.choice, x.details.label)));
  return shows_label(card, x.reply.choice, x.details, had);
}

/// True if the valid press `x` shows only a label that its button has had.
/// Otherwise a user could pass any message off as a press. As for a quiet line,
/// a lifetime would make the unread counts wrong.
result<bool> is_plain_press(keyed_tables& rows, const channel_key& channel,
                            const command::append_message& x,
                            const card_state& card) {
  if (x.expire != 0 || !x.mentions.empty() || !x.file_keys.empty()
      || (x.setting & wire::setting::stream) != 0)
    return false;
  return has_known_label(rows, channel, x, card);
}

/// The size of the group decides once, so that no count changes later.
result<void> note_if_quiet(state& in, channel& of,
                           const command::append_message& x,
                           const card_state& card) {
  constexpr auto members = static_cast<std::size_t>(command::list::subscriber);
  if (of.row.key.type != channel_type::group
      || of.row.counts[members] <= members_who_follow_presses_max)
    return {};
  TRY(is_plain, is_plain_press(in.rows(), of.row.key, x, card));
  if (!is_plain)
    return {};
  return line_runs{in, of.row}.add_press(of.head.last_seq, card.sender);
}

/// Both are empty for a message that is gone.
result<std::pair<std::string, message_seq>>
sender_and_parent(state& in, channel& of, message_seq seq) {
  std::pair<std::string, message_seq> res;
  TRY(bytes, current_record(in, of, seq));
  if (const auto x = bytes ? intact_message(*bytes) : std::nullopt)
    res = {std::string{x->from_uid}, x->reply.parent_seq};
  return res;
}

} // namespace

std::optional<command::append_message> intact_message(byte_span rec) {
  const auto res = command::decode_append(rec);
  return res && record::read(rec) ? std::optional{*res} : std::nullopt;
}

void add_card(state& in, channel& of, const command::append_message& x) {
  const auto seq = of.head.last_seq;
  const auto card = judges_presses(in) ? digests_at_level(in, x) : std::nullopt;
  if (!card)
    return;
  const auto first = card_state::of(*card, 0, seq, offers_text(in));
  in.rows().put(keyed::card_row{of.row.key, seq, first.encode()});
  if (has_card_terms(in))
    in.rows().put(
      keyed::card_terms_row{of.row.key, seq, encode_pressers(x.payload)});
}

result<void> edit_card(state& in, channel& of, const message_version& edit,
                       const command::append_message& x) {
  if (!judges_presses(in))
    return {};
  const auto seq = edit.seq;
  const auto now = digests_at_level(in, x);
  const auto last = of.head.last_seq;
  TRY(before, stored_card(in, of, seq));
  if (!before) {
    if (!now)
      return {};
    TRY(rec, current_record(in, of, seq));
    TRY(earlier, earlier_card(in, of, seq, rec.value_or(byte_vector{}), last));
    before = std::move(earlier);
  }
  auto old = before.value_or(card_state{.judged_after = last});
  TRY(terms, load_terms(in, of, seq, old));
  TRY(keep_clues(in.rows(), {of.row.key, seq}, old));
  auto card = old;
  card.edit({now.value_or(card_digests{}), edit.version, last, x.details.flags,
             offers_text(in)});
  in.rows().put(keyed::card_row{of.row.key, seq, card.encode()});
  if (has_card_terms(in)) {
    note_card_edit(terms, old, card);
    terms.pressers = encode_pressers(x.payload);
    in.rows().put(terms);
    store_edit_of_card(in, of, edit, card);
  }
  return {};
}

result<void> add_press(state& in, channel& of, const command::append_message& x,
                       byte_span parent) {
  if (!judges_presses(in))
    return add_press_of_level_7(in, of, x, parent);
  const auto seq = of.head.last_seq;
  TRY(card, stored_card(in, of, x.reply.parent_seq));
  if (!card) {
    TRY(earlier, earlier_card(in, of, x.reply.parent_seq, parent, seq - 1));
    card = std::move(earlier);
  }
  if (!card)
    return {};
  if ((x.details.flags & command::detail_flags::history_since_join) != 0)
    TRY(drop_hidden_first(in, of, x.reply.parent_seq, *card));
  TRY(judged, judge_press(in, of, x, *card));
  if (is_valid(judged.verdict))
    TRY(note_if_quiet(in, of, x, *card));
  return store_verdict(in.rows(),
                       {of.row.key, x.reply.parent_seq, seq, judged.verdict,
                        x.reply.choice, card->first, judged.seen_text},
                       std::string{x.from_uid}, *card);
}

result<judged_press> report_press(state& in, const channel& of,
                                  const command::append_message& x) {
  TRY(verdict, verdict_on(in, of, of.head.last_seq, x));
  if (!is_valid(verdict))
    return judged_press{verdict};
  TRY(card, stored_card(in, of, x.reply.parent_seq));
  TRY(is_label,
      has_known_label(in.rows(), of.row.key, x, card.value_or(card_state{})));
  return judged_press{verdict, !is_label};
}

result<std::optional<std::string>>
sender_of_pressed_card(state& in, channel& of, message_seq press) {
  using maybe_uid = std::optional<std::string>;
  TRY(run, line_runs{in, of.row}.press_run_of(press));
  if (run.card_sender == 0)
    return maybe_uid{};
  TRY(own, sender_and_parent(in, of, press));
  TRY(card, sender_and_parent(in, of, own.second));
  return maybe_uid{card.first == well_known::system_uid ? "" : card.first};
}

} // namespace jindou::storage
