#include "actors/chat/files/api/file_recovery.hpp"

#include "actors/chat/files/hold_reads.hpp"
#include "actors/node_api/side_thread.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/files/file_keys.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

using unheld_size = std::optional<std::uint64_t>;

/// A sweep takes far less time, so none can delete a file that is held now.
constexpr std::uint64_t second_deletion_margin_ms = 600'000;

/// A back end may pass on the forwards of its users, and a user must not get
/// the file of a foreign chat by its key.
bool may_recover(const http_call& call, const file_forward_request& x) {
  return call.caller.is_manager() && is_managed_key(x.key)
         && (x.uid == well_known::system_uid
             || was_uploaded_to(x.key, channel_hash_of(x.from)));
}

/// True for the result of an earlier attempt, and for the row that remains for
/// a day after the deletion of a new file.
bool allows_recovery(const file_hold& x, const keyed::hold_id& target,
                     std::uint64_t now) {
  if (x.revoked != keyed::revocation::none)
    return false;
  if (x.phase == keyed::hold_phase::deleted)
    return now + second_deletion_margin_ms
           < x.created + keyed::file_hold_row::upload_ms_max;
  return x.id == target && x.is_permanent;
}

waiting<result<bool>> is_unheld(http_call& call, keyed::hold_id target) {
  const auto now = static_cast<std::uint64_t>(call.options.port->cluster_ms());
  for (hold_pages pages{target.key}; !pages.ended();) {
    CO_TRY(page, co_await pages.next(call));
    if (std::ranges::any_of(page, [&](const file_hold& x) {
          return x.id.key == target.key && !allows_recovery(x, target, now);
        }))
      co_return false;
  }
  co_return true;
}

} // namespace

waiting<result<unheld_size, api_error>>
find_unheld_file(http_call& call, const file_forward_request& x) {
  using lookup = result<stored_file, std::string>;
  if (!may_recover(call, x))
    co_return unheld_size{};
  auto target = hold_place::in_chat(x.to, x.key).id;
  const auto unheld = co_await is_unheld(call, std::move(target));
  if (!unheld)
    co_return error_of(unheld.error());
  if (!*unheld)
    co_return unheld_size{};
  std::function<std::shared_ptr<lookup>()> work
    = [look = call.options.node.look_for_file, key = x.key] {
        return std::make_shared<lookup>(look(key));
      };
  call.renew_deadline();
  const auto done = co_await compute_aside(call, std::move(work));
  if (!done)
    co_return error_of(done.error());
  const auto& found = **done;
  if (!found)
    co_return unavailable("unavailable: cannot check whether the file exists: "
                          + found.error());
  co_return found->exists ? unheld_size{found->size.value_or(0)}
                          : unheld_size{};
}

waiting<result<void>> hold_recovered_file(http_call& call,
                                          const file_forward_request& x,
                                          std::uint64_t size) {
  const auto at = hold_place::in_chat(x.to, x.key);
  const command::hold_put put{.id = at.id,
                              .size = size,
                              .added_by = user_hash_of(x.uid),
                              .is_tracked = false,
                              .is_upload = true};
  call.renew_deadline();
  CO_TRY(co_await call.apply(at.owner, put));
  co_return result<void>{};
}

} // namespace jindou::actors::http
