#include "actors/chat/pins/api/back_end_pins.hpp"

#include "messages/chat/pins/pin_tables.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

api_error pinned_by_back_end() {
  return not_allowed("the back end has pinned this message, and only the back "
                     "end can unpin it");
}

waiting<result<void, api_error>>
need_no_back_end_pin(http_call& call, channel_key channel,
                     std::vector<std::uint64_t> seqs) {
  using keyed::pin_row;
  if (call.caller.is_manager() || channel.type != channel_type::person)
    co_return result<void, api_error>{};
  const auto found = co_await call.list(keyed::rows_with<pin_row>(channel));
  if (!found)
    co_return message_error_of(found.error());
  for (const auto& x : *found)
    if (x.uid.empty() && std::ranges::count(seqs, x.seq) != 0)
      co_return pinned_by_back_end();
  co_return result<void, api_error>{};
}

} // namespace jindou::actors::http
