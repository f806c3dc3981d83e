#include "storage/chat/push/apply_push.hpp"

#include "messages/basics/try.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/history/apply_revisions.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

template <class Row>
bool is_valid_push_row(const Row& x) {
  return !x.uid.empty() && !x.id.empty()
         && keyed::check_limits(keyed::description_of<Row>, keyed::values_of(x))
              == errc::none;
}

} // namespace

result<void> push_rules::on(const command::push_put& x) {
  return on(command::push_options_put{x.row});
}

result<void> push_rules::on(const command::push_options_put& x) {
  const keyed::push_options_row options{x.row.uid, x.row.id, x.options};
  if (!is_valid_push_row(x.row) || !is_valid_push_row(options))
    return refuse(errc::invalid_argument);
  TRY(found, state_.rows().find<keyed::push_changes_row>(x.row.uid));
  auto counted = found.value_or(keyed::push_changes_row{x.row.uid});
  if (!counted.charge(head_.time))
    return refuse(errc::too_large);
  TRY(make_room(x.row));
  state_.rows().put(counted);
  state_.rows().put(x.row);
  res_.changed = 1;
  return replace_options(options);
}

/// Options that all have their defaults need no row. The device is unknown
/// until the next command names it.
result<void> push_rules::replace_options(const keyed::push_options_row& x) {
  if (state_.mark().feature_level < fifth_feature_level)
    return {};
  TRY(has_device, state_.rows().has<keyed::push_device_row>(x.uid, x.id));
  if (has_device)
    state_.rows().drop<keyed::push_device_row>(x.uid, x.id);
  TRY(old, state_.rows().find<keyed::push_options_row>(x.uid, x.id));
  const auto before = old.value_or(keyed::push_options_row{}).options;
  if (!before.page.empty() && before.page != x.options.page)
    mark_deletion(state_, head_.index);
  if (x.options != keyed::push_options{})
    state_.rows().put(x);
  else if (old)
    state_.rows().drop<keyed::push_options_row>(x.uid, x.id);
  return {};
}

/// The log entry that has written a replaced text must be erased too.
result<void> push_rules::make_room(const keyed::push_registration_row& x) {
  using row = keyed::push_registration_row;
  TRY(all, state_.rows().list(rows_with<row>(x.uid)));
  if (const auto old = std::ranges::find(all, x.id, &row::id);
      old != all.end()) {
    if (old->p256dh != x.p256dh || old->auth != x.auth
        || old->fallback != x.fallback)
      mark_deletion(state_, head_.index);
  } else if (all.size() >= row::per_user_max) {
    const auto oldest = std::ranges::min_element(all, {}, &row::registered);
    state_.rows().drop<row>(x.uid, oldest->id);
    mark_deletion(state_, head_.index);
    return replace_options({x.uid, oldest->id});
  }
  return {};
}

result<void> push_rules::on(const command::push_claim& x) {
  if (!is_valid_push_row(x.row))
    return refuse(errc::invalid_argument);
  TRY(old, state_.rows().find<keyed::push_owner_row>(x.row.id));
  // An erasure of the previous user would no longer find that user's entry.
  if (old && old->uid != x.row.uid)
    mark_deletion(state_, head_.index);
  state_.rows().put(x.row);
  res_.changed = 1;
  return {};
}

result<void> push_rules::on(const command::push_drop& x) {
  auto& rows = state_.rows();
  TRY(own, rows.find<keyed::push_registration_row>(x.uid, x.id));
  TRY(claim, rows.find<keyed::push_owner_row>(x.id));
  if (claim && claim->uid == x.uid && claim->registered <= x.until)
    rows.drop<keyed::push_owner_row>(x.id);
  if (!own || own->registered > x.until)
    return {};
  rows.drop<keyed::push_registration_row>(x.uid, x.id);
  res_.changed = 1;
  return replace_options({x.uid, x.id});
}

} // namespace jindou::storage
