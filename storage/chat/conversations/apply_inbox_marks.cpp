#include "storage/chat/conversations/apply_inbox_marks.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/conversations/inbox_marks.hpp"
#include "messages/chat/conversations/settings_tables.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"

#include <algorithm>

namespace jindou::storage {

result<void> inbox_rules::on(const command::inbox_marks_put& x) {
  using keyed::inbox_mark_row;
  if (x.last_seq > UINT32_MAX)
    return refuse(errc::invalid_argument);
  auto& rows = state_.rows();
  TRY(listed, rows.find<conversation_row>(x.uid, x.channel));
  if (!listed || listed->kind != command::conversation_kind::chat
      || (listed->deleted_at != 0 && listed->deleted_at >= x.last_seq))
    return refuse(x.archived == true || x.unread == true ? errc::not_found
                                                         : errc::none);
  TRY(settings, rows.find<keyed::settings_row>(x.uid, x.channel));
  TRY(found, rows.find<inbox_mark_row>(x.uid, x.channel));
  const auto old = found.value_or(inbox_mark_row{x.uid, x.channel});
  const auto muted = settings.value_or(keyed::settings_row{}).mute;
  return replace(old, changed_inbox_marks(old, x, muted));
}

result<void> inbox_rules::follow(const command::conversation_put& x) {
  using mode = command::conversation_put::mode;
  if (state_.mark().feature_level < sixth_feature_level
      || (x.how != mode::raise && x.how != mode::raise_existing))
    return {};
  TRY(old, state_.rows().find<keyed::inbox_mark_row>(x.uid, x.channel));
  if (!old)
    return {};
  auto now = *old;
  if (x.deleted_at != 0)
    now.archived_until = 0;
  if (x.deleted_at != 0 || x.read_to + 1 >= now.unread_until)
    now.unread_until = 0;
  return replace(*old, now);
}

result<void> inbox_rules::drop_ended_mark(const conversation_row& x) {
  if (state_.mark().feature_level < eleventh_feature_level)
    return {};
  TRY(old, state_.rows().find<keyed::inbox_mark_row>(x.uid, x.channel));
  if (!old || std::max(x.read_to, x.deleted_at) < old->unread_until)
    return {};
  auto now = *old;
  now.unread_until = 0;
  return replace(*old, now);
}

result<void> inbox_rules::replace(const keyed::inbox_mark_row& old,
                                  const keyed::inbox_mark_row& now) {
  if (now == old)
    return {};
  if (now.archived_until == 0 && now.unread_until == 0)
    state_.rows().drop<keyed::inbox_mark_row>(now.uid, now.channel);
  else
    state_.rows().put(now);
  res_.changed = 1;
  return marks_.settings(now.uid, now.channel);
}

} // namespace jindou::storage
