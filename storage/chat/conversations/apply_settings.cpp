#include "messages/basics/try.hpp"
#include "messages/chat/conversations/settings_tables.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/groups/rules/apply_social.hpp"
#include "storage/chat/history/apply_revisions.hpp"
#include "storage/state/rules/apply_tables.hpp"
#include "storage/state/rules/pending_changes.hpp"

// Applies the commands for conversation settings. `table_rules` writes their
// rows, and so erases a draft that they replace.

namespace jindou::storage {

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
