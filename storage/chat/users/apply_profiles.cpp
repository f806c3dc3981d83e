#include "messages/basics/try.hpp"
#include "messages/chat/users/back_end_extra_row.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/files/file_holds.hpp"
#include "storage/chat/groups/rules/apply_social.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/state/rules/apply_tables.hpp"

// Applies the commands for profiles. `table_rules` writes their rows, and so
// erases a text that they replace.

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

} // namespace jindou::storage
