#include "actors/chat/invites/api/invite_makers.hpp"

#include "actors/node_api/access/policy_reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/tables/feature_rows.hpp"

#include <utility>

namespace jindou::actors::http {

waiting<result<std::uint64_t>> read_lifted_bans(http_call& call,
                                                std::string uid) {
  using keyed::lifted_bans_row;
  if (uid.empty())
    co_return std::uint64_t{0};
  const channel_key user{channel_type::person, std::move(uid)};
  auto query = keyed::query_rows(keyed::row_with<lifted_bans_row>(user));
  CO_TRY(found, co_await call.read(std::move(query)));
  co_return found.empty()
    ? 0
    : keyed::take_row<lifted_bans_row>(found.front()).count;
}

/// The ban comes first, so that one which ends between the reads has a count.
waiting<result<bool>> is_ended_by_ban(http_call& call, keyed::invite_row link) {
  using keyed::invite_bans_row;
  if (link.maker.empty())
    co_return false;
  const auto ban = co_await rule_on_bans(call, link.maker);
  if (ban == errc::banned)
    co_return true;
  if (ban != errc::none && ban != errc::send_banned)
    co_return ban.error;
  CO_TRY(lifted, co_await read_lifted_bans(call, link.maker));
  if (lifted == 0)
    co_return result<bool>{false};
  auto query = keyed::query_rows(
    keyed::row_with<invite_bans_row>(link.channel, link.secret));
  CO_TRY(found, co_await call.read(std::move(query)));
  co_return found.empty()
    || keyed::take_row<invite_bans_row>(found.front()).lifted_bans != lifted;
}

waiting<result<std::vector<keyed::invite_row>>>
take_banned_links(http_call& call, invite_view& from) {
  std::vector<keyed::invite_row> res;
  auto all = std::exchange(from.links, {});
  for (auto& x : all) {
    CO_TRY(has_ended, co_await is_ended_by_ban(call, x));
    (has_ended ? res : from.links).push_back(std::move(x));
  }
  co_return res;
}

} // namespace jindou::actors::http
