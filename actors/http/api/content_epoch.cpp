#include "actors/http/api/content_epoch.hpp"

#include "actors/http/api/request_fields.hpp"
#include "messages/basics/try.hpp"

#include <string>

namespace jindou::actors::http {

waiting<result<content_epoch>> read_epoch(http_call& call) {
  if (const auto known = call.shared.epoch())
    co_return content_epoch{*known};
  // A member that has just joined may not have applied the restore's entry.
  const fetch_control query;
  CO_TRY(all, co_await call.read(query));
  auto stored = all.find(std::string{content_epoch_name});
  const std::optional<std::uint64_t> res
    = stored == all.end() ? 0 : decimal_in(stored->second);
  if (!res)
    co_return errc::corrupt;
  *call.shared.all->epoch.lock() = res;
  co_return content_epoch{*res};
}

bool lacks_epoch(const http_call& call) {
  return !call.shared.epoch() && call.has_read_lease(data_owner::cluster());
}

waiting<void> learn_epoch(http_call& call) {
  static_cast<void>(co_await read_epoch(call));
  call.renew_deadline();
}

} // namespace jindou::actors::http
