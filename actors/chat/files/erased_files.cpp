#include "actors/chat/files/erased_files.hpp"

#include "actors/chat/files/hold_writes.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

namespace jindou::actors {

namespace {

using hold_filter = std::function<bool(const file_hold&)>;

bool is_of_erased_user(const file_hold& x) {
  return x.revoked == keyed::revocation::erased;
}

/// Returns the keys of the holds that pass the filter.
waiting<result<std::set<std::string>>>
keys_of_holds(node_call& call, std::string prefix, hold_filter is_wanted) {
  std::set<std::string> res;
  for (hold_pages pages{std::move(prefix)}; !pages.ended();) {
    CO_TRY(page, co_await pages.next(call));
    for (auto& x : page)
      if (is_wanted(x))
        res.insert(std::move(x.id.key));
  }
  co_return res;
}

waiting<result<revoked_files>>
revoke_for_erasure(node_call& call, std::string prefix, hold_filter is_wanted) {
  revoked_files res;
  const command::holds_revoke how{.ids = {}, .is_erasure = true};
  for (hold_pages pages{std::move(prefix)}; !pages.ended();) {
    CO_TRY(page, co_await pages.next(call));
    res.has_holds = res.has_holds || !page.empty();
    std::erase_if(page, [&is_wanted](const file_hold& x) {
      return is_of_erased_user(x) || !is_wanted(x);
    });
    CO_TRY(changed, co_await revoke_holds(call, std::move(page), how));
    res.changed_holds += changed;
  }
  co_return res;
}

} // namespace

waiting<result<revoked_files>> revoke_files_of_user(node_call& call,
                                                    std::string prefix) {
  return revoke_for_erasure(call, std::move(prefix),
                            [](const file_hold&) { return true; });
}

waiting<result<revoked_files>> revoke_late_copies(node_call& call,
                                                  std::string prefix) {
  CO_TRY(co_await settle_logs(call));
  auto fresh = call.next_call();
  CO_TRY(keys, co_await keys_of_holds(fresh, prefix, is_of_erased_user));
  const hold_filter has_erased_key
    = [&keys](const file_hold& x) { return keys.contains(x.id.key); };
  co_return co_await revoke_for_erasure(fresh, prefix, has_erased_key);
}

waiting<result<pending_files>>
count_pending_files(const node_call& call, std::string prefix, bool is_hiding) {
  // A group without a leader must not hide the state of an erasure.
  auto local = call.next_call();
  local.tolerate_lag({});
  pending_files res;
  const hold_filter is_pending = [is_hiding, &res](const file_hold& x) {
    if (is_of_erased_user(x) && x.phase == keyed::hold_phase::deleted)
      res.recheck_ms = std::max(
        res.recheck_ms, x.waits_from + keyed::file_hold_row::upload_ms_max);
    return (is_hiding || is_of_erased_user(x))
           && x.phase <= keyed::hold_phase::dead;
  };
  CO_TRY(keys, co_await keys_of_holds(local, prefix, is_pending));
  res.count = keys.size();
  co_return res;
}

} // namespace jindou::actors
