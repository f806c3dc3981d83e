#include "messages/basics/try.hpp"
#include "messages/chat/users/back_end_extra_row.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/files/file_holds.hpp"
#include "storage/chat/groups/rules/apply_social.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/chat/history/apply_revisions.hpp"
#include "storage/state/rules/apply_tables.hpp"
#include "storage/state/rules/pending_changes.hpp"

// Applies the commands for profiles, labels and conversation settings.
// `table_rules` writes their rows, and so erases a text that they replace.

namespace jindou::storage {

namespace {

/// It also counts if the back end sets the value that the profile has.
void note_author_of_extra(state& in, const command::profile_put& x) {
  if (!x.by.empty() || !x.change.extra
      || in.mark().feature_level < tenth_feature_level)
    return;
  if (x.change.extra->empty())
    in.rows().drop<keyed::back_end_extra_row>(x.channel);
  else
    in.rows().put(keyed::back_end_extra_row{x.channel});
}

} // namespace

result<void> social_rules::on(const command::profile_put& x) {
  REFUSE_IF(check_profile_rights(x));
  TRY(visible, store_profile(x));
  res_.changed = visible ? 1 : 0;
  if (!visible)
    return {};
  TRY(marks_.profile(x.channel));
  return add_event(
    {.channel = x.channel, .kind = "profile_changed", .operator_uid = x.by},
    {});
}

result<void> social_rules::on(const command::labels_put& x) {
  using keyed::group_labels_row;
  TRY(group, member_facts_of(state_, x.channel, {}));
  TRY(old, labels_of(state_.rows(), x.channel));
  if (!group.user_group && !group.takes_roles)
    return refuse(errc::unsupported);
  if (x.labels == old)
    return {};
  TRY((table_rules{state_, head_, res_}.on(
    keyed::put_row(group_labels_row{x.channel, x.labels}))));
  if (res_.error != errc::none)
    return {};
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  auto& flags = found->row.flags;
  flags |= command::channel_flags::labelled;
  if (x.labels.empty()) {
    flags &= ~command::channel_flags::labelled;
    state_.rows().drop<group_labels_row>(x.channel);
  }
  state_.channels().touch(*found);
  TRY(marks_.profile(x.channel));
  return add_event({.channel = x.channel, .kind = "settings_changed"}, {});
}

result<errc> social_rules::check_profile_rights(const command::profile_put& x) {
  if (x.by.empty())
    return errc::none;
  if (x.channel.type != channel_type::person) {
    TRY(facts, rights_of(x.channel, x.by));
    if (const auto why = may_change_profile(facts); why != errc::none)
      return why;
  } else if (x.channel.id != x.by) {
    return errc::not_allowed;
  }
  if (!x.change.extra || state_.mark().feature_level < tenth_feature_level)
    return errc::none;
  TRY(is_kept, state_.rows().has<keyed::back_end_extra_row>(x.channel));
  return is_kept ? errc::vetoed : errc::none;
}

/// Returns true if a field that clients see has changed.
result<bool> social_rules::store_profile(const command::profile_put& x) {
  TRY(found, state_.rows().find<keyed::profile_row>(x.channel));
  const auto old = found.value_or(keyed::profile_row{x.channel});
  const auto row = changed_profile(old, x);
  if (row != old)
    TRY((table_rules{state_, head_, res_}.on(keyed::put_row(row))));
  if (res_.error != errc::none)
    return false;
  note_author_of_extra(state_, x);
  if (row.logo != old.logo)
    TRY((file_holds{state_, head_}.replace_uses(
      {keyed::file_holder::of_profile(x.channel)}, {row.logo})));
  return row.name != old.name || row.logo != old.logo || row.extra != old.extra
         || row.hide_presence != old.hide_presence;
}

result<void> social_rules::on(const command::settings_put& x) {
  return on(command::draft_put{x});
}

result<void> social_rules::store_draft_reply(const command::draft_put& x) {
  using keyed::draft_reply_row;
  const auto& of = x.settings;
  if (!of.draft || state_.mark().feature_level < sixth_feature_level)
    return {};
  TRY(old, state_.rows().find<draft_reply_row>(of.uid, of.channel));
  const auto seq = of.draft->empty() ? 0 : x.reply_seq;
  if (seq == old.value_or(draft_reply_row{}).seq)
    return {};
  if (seq == 0)
    state_.rows().drop<draft_reply_row>(of.uid, of.channel);
  else
    state_.rows().put(draft_reply_row{of.uid, of.channel, seq});
  res_.changed = 1;
  return {};
}

result<void> social_rules::on(const command::draft_put& change) {
  using keyed::settings_row;
  const auto& x = change.settings;
  if (x.channel.id.empty())
    return refuse(errc::invalid_argument);
  TRY(found, state_.rows().find<settings_row>(x.uid, x.channel));
  const settings_row none{x.uid, x.channel};
  auto row = found.value_or(none);
  row.mute = x.mute.value_or(row.mute);
  row.stick = x.stick.value_or(row.stick);
  row.draft = x.draft.value_or(row.draft);
  if (row == none && found && !found->draft.empty())
    mark_deletion(state_, head_.index);
  table_rules tables{state_, head_, res_};
  const auto done
    = row == none ? tables.on(keyed::drop_rows<settings_row>(x.uid, x.channel))
                  : tables.on(keyed::put_row(row));
  if (res_.changed != 0 && row.mute != found.value_or(none).mute)
    pending_changes{state_, head_}.muted(x.channel, x.uid);
  TRY(done);
  if (res_.error == errc::none)
    TRY(store_draft_reply(change));
  return res_.changed != 0 ? marks_.settings(x.uid, x.channel) : result<void>{};
}

} // namespace jindou::storage
