#include "storage/chat/push/push_reads.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/presence/last_seen_row.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "storage/state/formats/rows.hpp"
#include "storage/state/reads/table_reads.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

result<keyed::push_owner_row> view_of(const fetch_push_owner& what, state& of) {
  TRY(found, of.rows().find<keyed::push_owner_row>(what.id));
  return found.value_or(keyed::push_owner_row{what.id});
}

result<old_push_rows> view_of(const fetch_old_push_rows& what, state& of) {
  constexpr auto page = fetch_old_push_rows::rows_max;
  const auto& from = what.from;
  TRY(registrations,
      of.rows().list(rows_with<keyed::push_registration_row>().after(
                       from.uid, from.registration_id),
                     page));
  TRY(owners, of.rows().list(
                rows_with<keyed::push_owner_row>().after(from.owner_id), page));
  old_push_rows res;
  const auto add_old = [&](const auto& rows) {
    for (const auto& x : rows)
      if (x.registered <= what.until)
        res.drops.push_back({x.id, x.uid, what.until});
  };
  add_old(registrations);
  add_old(owners);
  for (const auto& x : registrations)
    if (x.registered > what.until)
      res.providers.insert(x.provider);
  if (registrations.size() == page)
    res.next = {registrations.back().uid, registrations.back().id};
  if (owners.size() == page)
    res.next.owner_id = owners.back().id;
  return res;
}

result<std::vector<push_registration>>
stored_registrations_of(state& of, const std::string& uid) {
  TRY(rows, of.rows().list(rows_with<keyed::push_registration_row>(uid)));
  std::vector<push_registration> res;
  res.reserve(rows.size());
  for (auto& x : rows) {
    TRY(more, of.rows().find<keyed::push_options_row>(uid, x.id));
    res.push_back(
      {std::move(x), more.value_or(keyed::push_options_row{}).options});
  }
  return res;
}

result<bool> has_finished_erasure(state& of, std::string_view uid) {
  TRY(found, control_values_with(of.rows(), std::string{finished_erasure_prefix}
                                              + erasure_key(uid)));
  return !found.empty();
}

/// A registration, a login or a token shows a new user. A `user_row` does not,
/// because a logout writes one too.
result<bool> is_erased_receiver(state& of, const std::string& uid) {
  TRY(running, has_running_erasure(of.rows(), uid));
  if (running)
    return true;
  // This lookup is cached, and spares most receivers the scan below.
  TRY(is_registered, of.rows().has<keyed::push_changes_row>(uid));
  if (is_registered)
    return false;
  TRY(finished, has_finished_erasure(of, uid));
  if (!finished)
    return false;
  TRY(is_used, of.rows().has<keyed::last_seen_row>(uid));
  TRY(devices, of.rows().list(rows_with<device_row>(uid)));
  TRY(has_own, of.rows().has<keyed::device_token_row>(uid));
  return !is_used && !has_own
         && std::ranges::all_of(
           devices, [](const device_row& x) { return x.token.empty(); });
}

} // namespace jindou::storage
