#include "storage/state/rules/apply.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/catalog/command_traits.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/raft/membership.hpp"
#include "storage/chat/conversations/apply_activations.hpp"
#include "storage/chat/conversations/apply_inbox_marks.hpp"
#include "storage/chat/files/apply_files.hpp"
#include "storage/chat/groups/rules/apply_group_erasure.hpp"
#include "storage/chat/groups/rules/apply_group_put.hpp"
#include "storage/chat/groups/rules/apply_joins.hpp"
#include "storage/chat/groups/rules/apply_notes.hpp"
#include "storage/chat/groups/rules/apply_observers.hpp"
#include "storage/chat/groups/rules/apply_sanctions.hpp"
#include "storage/chat/groups/rules/apply_social.hpp"
#include "storage/chat/history/apply_retention.hpp"
#include "storage/chat/history/apply_revisions.hpp"
#include "storage/chat/imports/apply_imported.hpp"
#include "storage/chat/imports/imported_reads.hpp"
#include "storage/chat/marks/apply_marks.hpp"
#include "storage/chat/pins/apply_pins.hpp"
#include "storage/chat/polls/poll_rules.hpp"
#include "storage/chat/push/apply_push.hpp"
#include "storage/chat/reactions/apply_reactions.hpp"
#include "storage/chat/reminders/apply_reminders.hpp"
#include "storage/chat/reports/apply_reports.hpp"
#include "storage/chat/threads/quote_rules.hpp"
#include "storage/chat/users/device_token_rules.hpp"
#include "storage/state/formats/deletion_mark.hpp"
#include "storage/state/reads/table_reads.hpp"
#include "storage/state/rules/apply_tables.hpp"
#include "storage/state/rules/applying.hpp"

#include <algorithm>

namespace jindou::storage {

using command::applied;

namespace {

/// True if the command exists at the level of the group. Rows of earlier
/// versions can contain level 0.
bool has_command(const cut_row& mark, const record::head& head) {
  return command::traits_of(command::op{head.op}).level
         <= std::max(mark.feature_level, first_feature_level);
}

/// True if an older command has its field `by_user` of feature level 7.
bool has_user_flag(const command::any& x) {
  const auto* recall = std::get_if<command::messages_delete>(&x);
  const auto* reaction = std::get_if<command::reaction_put>(&x);
  return (recall != nullptr && recall->by_user)
         || (reaction != nullptr && reaction->by_user);
}

/// Returns the feature level that the field `by` of a deletion needs, or 0.
feature_level level_of_author(const command::any& x) {
  const auto* deletion = std::get_if<command::messages_delete>(&x);
  if (deletion == nullptr || !deletion->by)
    return 0;
  return deletion->is_of_expired() ? eleventh_feature_level
                                   : ninth_feature_level;
}

/// Earlier releases cannot decode later commands, and all replicas must agree.
jindou::result<command::any>
decode_at_level(const cut_row& mark, const record::head& head, byte_span rec) {
  if (!has_command(mark, head))
    return errc::corrupt;
  auto res = command::decode(rec);
  if (res && mark.feature_level < seventh_feature_level && has_user_flag(*res))
    return errc::corrupt;
  if (res && mark.feature_level < level_of_author(*res))
    return errc::corrupt;
  return res;
}

result<bool> names_group_in_erasure(state& in, const command::any& x) {
  const auto channel_of = []<class Command>(const Command& cmd) {
    if constexpr (waits_for_erasure<Command>)
      return &cmd.channel;
    else
      return static_cast<const channel_key*>(nullptr);
  };
  const auto* channel = std::visit(channel_of, x);
  return channel != nullptr ? is_being_erased(in, *channel) : false;
}

template <class Rules, class Command>
concept applies = requires(Rules rules, Command x) { rules.on(x); };

/// Classes of rules. The first one that takes a command applies it.
template <class First, class... Others>
struct rule_list {
  template <class Command>
  static constexpr bool has
    = (applies<First, Command> || ... || applies<Others, Command>);

  template <class Command>
  static result<void> apply(const Command& x, auto&... context) {
    if constexpr (applies<First, const Command&>)
      return First{context...}.on(x);
    else
      return rule_list<Others...>::apply(x, context...);
  }
};

/// The rules that need only a `rule_context`.
using plain_rules
  = rule_list<retention_rules, revision_rules, mark_rules, reaction_rules,
              pin_rules, inbox_rules, report_rules, push_rules, reminder_rules,
              file_rules, quote_rules, poll_rules, import_rules, sanction_rules,
              activation_rules, table_rules>;

/// The rules that also change records and lists through `applying`.
using list_rules
  = rule_list<observer_rules, group_erasure_rules, group_put_rules, notes_rules,
              join_rules, social_rules, device_token_rules>;

} // namespace

result<void> rule_dispatch::run(applying& to, const command::any& x) {
  auto by_its_rules = [&to]<class Command>(const Command& cmd) {
    if constexpr (plain_rules::has<Command>)
      return plain_rules::apply(cmd, to.state_, to.head_, to.res_);
    else if constexpr (applies<pending_changes, Command>)
      return to.pending_.on(cmd);
    else if constexpr (list_rules::has<Command>)
      return list_rules::apply(cmd, to.state_, to.head_, to.res_, to);
    else
      return to.on(cmd);
  };
  return std::visit(by_its_rules, x);
}

result<applied> applying::run(byte_span rec) {
  auto finish = [this](const done& x) -> result<applied> {
    if (!x)
      return x.error();
    return res_;
  };
  if (head_.op
      == static_cast<std::uint8_t>(command::append_message::declared.code)) {
    auto x = command::decode_append(rec);
    const auto stored = x ? on(*x) : refuse(x.error());
    return finish(stored && stored_seq_ != 0
                    ? quote_rules{state_, head_, res_}.on_stored(*x)
                    : stored);
  }
  const auto x = decode_at_level(state_.mark(), head_, rec);
  if (!x)
    return finish(refuse(x.error()));
  if (const auto waits = names_group_in_erasure(state_, *x); !waits || *waits)
    return finish(waits ? refuse(errc::group_erasing) : waits.error());
  notes_rules notes{state_, head_, res_, *this};
  if (auto ok = notes.prepare(*x); !ok || res_.error != errc::none)
    return finish(ok);
  if (auto ok = sanction_rules{state_, head_, res_}.prepare(*x);
      !ok || res_.error != errc::none)
    return finish(ok);
  auto outcome = rule_dispatch::run(*this, *x);
  if (outcome)
    outcome = social_rules{state_, head_, res_, *this}.review_roles();
  outcome = outcome ? notes.follow(*x) : outcome;
  const auto* group = res_.changed != 0 ? group_changed_by(*x) : nullptr;
  return finish(outcome && group != nullptr
                  ? raise_version(state_, head_, *group)
                  : outcome);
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
  // Only the notices need these, and the digests of release 0.11.0 lack them.
  if (head.kind == record::kind::command) {
    const auto code = command::op{head.op};
    if (code == command::messages_hide::declared.code)
      x.chan_no = x.seq = 0;
    else if (code == command::message_expire::declared.code)
      x.chan_no = 0;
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
result<void> apply_other(state& s, const record::head& head, byte_span rec) {
  auto& mark = s.mark();
  auto body = record::body_of(rec);
  if (head.kind == record::kind::membership) {
    if (auto members = raft::decode_membership(body))
      mark.members = std::move(*members);
  } else if (auto level = level_in(rec)) {
    if (*level > newest_feature_level)
      return error{fault::newer_schema, 0, 0, unknown_level_text(*level)};
    const auto before = mark.feature_level;
    mark.feature_level = std::max(before, *level);
    if (before < tenth_feature_level && *level >= tenth_feature_level) {
      request_quote_scan(s, head.index);
      request_search_for_reversed_chats(s);
    }
    // A store from before level 5 has no file that a sweeper would delete.
    if (head.group == 0 && before < fifth_feature_level
        && *level >= tenth_feature_level)
      put_control(s.rows(), bucket_deletion_name, "1");
    if (auto done = begin_noted_leaves(s, head, before); !done)
      return done;
    if (before < fourth_feature_level && *level >= fourth_feature_level)
      return pending_changes{s, head}.request_sweep();
    if (before == fifth_feature_level && *level > before)
      return request_recount_of_uses(s);
    if (before == eighth_feature_level && *level >= ninth_feature_level)
      return pending_changes{s, head}.request_sweep_of_notes();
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
    if (auto done = apply_other(s, head, record); !done)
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
