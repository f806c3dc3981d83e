#include "actors/chat/files/api/upload_quota.hpp"

#include "actors/chat/files/api/file_addresses.hpp"
#include "actors/chat/files/hold_writes.hpp"
#include "actors/chat/files/transfers/disk_files.hpp"
#include "actors/chat/files/transfers/transfer_rules.hpp"
#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/http/api/daily_limit.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/users/exempt_users.hpp"
#include "messages/metrics/counter.hpp"

#include <array>
#include <chrono>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

/// A key gets further addresses for this long.
constexpr std::chrono::milliseconds upload_renewal_time
  = std::chrono::hours{11};

static_assert(
  upload_renewal_time + upload_url_life + transfer_pace::time_max
    < std::chrono::milliseconds{keyed::file_hold_row::upload_ms_max},
  "the sweeper must outlast each upload");

/// Returns null with a bucket, where the node cannot cancel an upload.
unfinished_uploads* unfinished_uploads_of(const http_call& call) {
  const auto& x = call.options;
  return x.disk && file_store_of(x.config->files) == file_store::disk
           ? &x.disk->unfinished()
           : nullptr;
}

waiting<result<void>> change_upload_count(http_call& call, std::string uid,
                                          command::any x) {
  CO_TRY(co_await call.apply(data_owner::user(uid), std::move(x)));
  co_return result<void>{};
}

/// Returns true if it has refunded any bytes. The revocation comes first, and
/// makes the addresses invalid, also after a restart.
waiting<bool> refund_abandoned_uploads(http_call& call, std::string uid) {
  auto* known = unfinished_uploads_of(call);
  if (known == nullptr)
    co_return false;
  const auto all
    = known->abandoned(files_prefix_of(uid), call.options.port->external_ms());
  std::vector<file_hold> holds;
  for (const auto& x : all) {
    const auto at = hold_place::in_chat(x.channel, x.key);
    holds.push_back({{.id = at.id}, call.group_of(at.owner)});
  }
  if (all.empty() || !co_await revoke_holds(call, std::move(holds)))
    co_return false;
  command::upload_refund refund{uid, all.front().day};
  for (const auto& x : all)
    refund.bytes += known->remove(x.key) ? x.size : 0;
  co_return refund.bytes != 0
    && co_await change_upload_count(call, uid, refund);
}

/// True if only the random part of `x.key` differs from a new key for `x`.
bool has_own_key(const upload_request& x) {
  constexpr auto random_digits = 2 * file_key_part_bytes;
  constexpr auto random_at = file_key_bytes_min - random_digits;
  const std::array<std::byte, file_key_part_bytes> none{};
  auto own
    = as_managed_key(new_file_key(x.uid, x.channel, x.content_type, none));
  return is_file_key(x.key)
         && x.key
              == own.replace(random_at, random_digits, x.key, random_at,
                             random_digits);
}

} // namespace

waiting<result<void, api_error>> charge_upload(http_call& call,
                                               const upload_request& x) {
  const auto& files = call.options.config->files;
  const command::upload_charge charge{x.uid, x.size, files.daily_bytes_max,
                                      files.daily_uploads_max};
  if ((charge.bytes_max == 0 && charge.uploads_max == 0)
      || is_exempt(*call.options.config, x.uid))
    co_return result<void, api_error>{};
  auto done = co_await change_upload_count(call, x.uid, charge);
  if (!done && done.error() == errc::too_large)
    if (co_await refund_abandoned_uploads(call, x.uid))
      done = co_await change_upload_count(call, x.uid, charge);
  if (done)
    co_return result<void, api_error>{};
  if (done.error() != errc::too_large)
    co_return social_failure(call, done.error());
  call.options.counters->add(counter::file_limits_reached);
  co_return daily_limit_reached(
    "the upload exceeds the user's daily limit, which starts again at "
    "midnight UTC",
    call.options.port->cluster_ms(),
    charge.bytes_max == 0 || charge.bytes <= charge.bytes_max);
}

void note_upload_address(const http_call& call, const upload_request& x,
                         const std::string& key) {
  auto* known = unfinished_uploads_of(call);
  if (known == nullptr || !is_managed_key(key))
    return;
  auto& node = *call.options.port;
  const auto day
    = std::chrono::milliseconds{node.cluster_ms()} / std::chrono::days{1};
  const auto expires_ms = node.external_ms() + whole_ms(upload_url_life);
  if (key == x.key)
    known->renew(key, expires_ms);
  else
    known->add(
      {key, x.channel, x.size, static_cast<std::uint64_t>(day), expires_ms});
}

bool continues_upload(const upload_request& x, const keyed::file_hold_row& hold,
                      std::int64_t now_ms) {
  return has_own_key(x) && hold.is_live() && hold.awaits_use
         && hold.size == x.size && hold.is_permanent != x.is_tracked
         && std::cmp_less(now_ms - upload_renewal_time.count(), hold.created);
}

waiting<result<void>> check_earlier_key(http_call& call, upload_request& x) {
  const auto& files = call.options.config->files;
  // Otherwise a further address would let a sender replace a sent file.
  const auto stores_once = file_store_of(files) == file_store::disk
                           || !store_kind_of(files).guard_header.empty();
  std::vector<hold_place> places;
  if (stores_once && has_own_key(x))
    places.push_back(hold_place::in_chat(x.channel, x.key));
  CO_TRY(found, co_await read_holds(call, std::move(places)));
  if (found.empty() || !found.front()
      || !continues_upload(x, *found.front(), call.options.port->cluster_ms()))
    x.key.clear();
  co_return result<void>{};
}

} // namespace jindou::actors::http
