#include "actors/chat/users/kept_bans.hpp"

#include "actors/node_api/writes.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/users/kept_ban.hpp"

#include <utility>
#include <vector>

namespace jindou::actors {

waiting<result<std::uint32_t>> read_kept_bans(node_call& call, std::string uid,
                                              std::uint32_t flags) {
  std::uint32_t res = 0;
  for (const auto flag : kept_ban_flags) {
    if ((flags & flag) == 0)
      continue;
    fetch_named_values query{
      kept_ban_name(uid, flag), call.group_of(data_owner::user(uid)), {}};
    CO_TRY(found, co_await call.read(std::move(query)));
    res |= found.empty() ? 0 : flag;
  }
  co_return res;
}

waiting<result<bool>> lift_kept_bans(node_call& call, std::string uid,
                                     std::uint32_t flags) {
  // An earlier attempt may have failed before its change was visible.
  call.note_change(data_owner::user(uid));
  CO_TRY(kept, co_await read_kept_bans(call, uid, flags));
  if (kept == 0)
    co_return false;
  std::vector<command::any> drops;
  for (const auto flag : kept_ban_flags)
    if ((kept & flag) != 0)
      drops.emplace_back(command::control_drop{kept_ban_name(uid, flag)});
  CO_TRY(co_await propose_for(call, uid, std::move(drops)));
  co_return true;
}

} // namespace jindou::actors
