#include "actors/chat/users/inspection/device_tokens_table.hpp"

#include "messages/tables/feature_rows.hpp"

#include <algorithm>

namespace jindou::actors::inspection {

waiting<table> list_device_tokens(shell_call& call, std::string uid) {
  using keyed::rows_with;
  constexpr auto most = fetch_rows::rows_max;
  CO_TRY_READ(
    tokens, co_await call.list(rows_with<keyed::device_token_row>(uid), most));
  CO_TRY_READ(revoked, co_await call.list(
                         rows_with<keyed::revoked_device_row>(uid), most));
  const auto sessions = call.of.online.sessions(uid);
  table res;
  res.facts = {{"uid", uid}};
  res.columns = {{"flag", kind::number},
                 {"device_id"},
                 {"level"},
                 {"token"},
                 {"updated", kind::time},
                 {"sessions", kind::number}};
  const auto add = [&](const auto& x, const char* level, const char* token,
                       std::uint64_t time) {
    const auto count = std::ranges::count_if(sessions, [&x](const auto& y) {
      return y.device.flag == x.flag && y.device_id == x.device_id;
    });
    res.rows.push_back({std::to_string(x.flag), x.device_id, level, token,
                        unless_zero(time), std::to_string(count)});
  };
  for (const auto& x : tokens)
    add(x, x.level == device_level::master ? "master" : "slave", "yes",
        x.updated);
  for (const auto& x : revoked)
    if (std::ranges::none_of(tokens, [&x](const auto& y) {
          return y.flag == x.flag && y.device_id == x.device_id;
        }))
      add(x, "", "revoked", x.revoked);
  co_return res;
}

} // namespace jindou::actors::inspection
