#include "actors/chat/users/erasure.hpp"

#include "actors/chat/users/kept_bans.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/users/kept_ban.hpp"
#include "messages/chat/users/revocation.hpp"
#include "messages/policy/sanctions.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

/// Stores the user's bans under a hash, before the job clears the flags.
/// Returns false for a user who has none.
waiting<result<bool>> keep_bans(node_call& call, std::string uid) {
  fetch_user query;
  query.uid = uid;
  CO_TRY(view, co_await call.read(std::move(query)));
  std::vector<command::any> put;
  for (const auto flag : kept_ban_flags)
    if ((view.channel_flags & flag) != 0)
      put.emplace_back(command::control_put{kept_ban_name(uid, flag), "1"});
  if (put.empty())
    co_return false;
  CO_TRY(co_await propose_for(call, uid, std::move(put)));
  co_return true;
}

/// The limits are not worth a barrier.
waiting<result<std::size_t>> count_erasures(node_call& call, data_owner home) {
  const fetch_named_values query{
    std::string{running_erasure_prefix}, call.group_of(home), {}};
  CO_TRY(all, co_await call.read_local(query));
  co_return erasure_jobs_in(all).size();
}

waiting<result<bool>> has_room_for_erasure(node_call& call, std::string uid) {
  CO_TRY(count, co_await count_erasures(call, data_owner::user(uid)));
  if (count < erasures_per_home_max(call.data_groups().size()))
    co_return true;
  co_return !co_await has_many_erasures(call);
}

waiting<result<std::vector<command::any>>>
commands_of_erasure(node_call& call, std::string uid, erasure_exceptions kept,
                    std::int64_t now_ms) {
  CO_TRY(job, co_await read_erasure_job(call, uid));
  std::vector<command::any> joining{command::user_drop{uid}};
  if (const auto& x = job; x && x->is_hiding())
    co_return joining;
  CO_TRY(fits, co_await has_room_for_erasure(call, uid));
  if (!fits)
    co_return errc::too_large;
  co_return start_of_erasure(uid, static_cast<std::uint64_t>(now_ms), kept);
}

/// The tokens must be gone on all nodes first, or a client could log in again.
waiting<result<void>> close_erased_sessions(node_call& call, std::string uid) {
  call.note_change(data_owner::user(uid));
  CO_TRY(co_await call.wait_until_visible());
  call.renew_deadline();
  end_sessions all;
  co_return co_await call.ask_user(uid, std::move(all));
}

} // namespace

command::any jwt_revocation_of(const node_port& node, const std::string& uid,
                               std::chrono::nanoseconds life_max) {
  // The two differ while no majority of the clocks agrees. A time that is too
  // late can be lifted, but one that is too early would leave tokens valid.
  return revoke_tokens(uid, std::max(node.external_ms(), node.cluster_ms()),
                       life_max);
}

waiting<bool> has_many_erasures(node_call& call) {
  std::size_t count = 0;
  for (const auto home : call.data_groups()) {
    const auto some = co_await count_erasures(call, home);
    count += some ? *some : 0;
    if (count >= running_erasures_max)
      co_return true;
  }
  co_return false;
}

waiting<result<bool>> start_erasure(node_call& call, erasure_request request,
                                    erasure_setting node) {
  const auto& uid = request.uid;
  const erasure_exceptions kept{request.keeps_reports, request.keeps_ban};
  CO_TRY(commands, co_await commands_of_erasure(call, uid, kept, node.now_ms));
  // The limit comes first, so that a rejected call has changed nothing.
  result<bool> kept_ban = false;
  if (outlasts_erasure(policy::sanction::ban, request.keeps_ban))
    kept_ban = co_await keep_bans(call, uid);
  else
    CO_TRY(co_await lift_kept_bans(call, uid, UINT32_MAX));
  if (!kept_ban)
    co_return kept_ban;
  commands.insert(commands.end(), node.revocation.begin(),
                  node.revocation.end());
  auto done = co_await propose_for(call, uid, std::move(commands));
  if (done)
    done = co_await close_erased_sessions(call, uid);
  CO_TRY(done);
  co_return kept_ban;
}

fetch_named_values query_erasure_values(const node_call& call,
                                        std::string_view prefix,
                                        const std::string& uid) {
  return {std::string{prefix} + erasure_key(uid),
          call.group_of(data_owner::user(uid)),
          {}};
}

waiting<result<std::vector<named_value>>>
read_erasure_values(node_call& call, std::string_view prefix,
                    const std::string& uid) {
  return call.read(query_erasure_values(call, prefix, uid));
}

waiting<result<std::optional<erasure_job>>> read_erasure_job(node_call& call,
                                                             std::string uid) {
  CO_TRY(values,
         co_await read_erasure_values(call, running_erasure_prefix, uid));
  std::optional<erasure_job> res;
  for (auto& x : erasure_jobs_in(values))
    if (!x.is_leftover() && (x.is_hiding() || !res || !res->is_hiding()))
      res = std::move(x);
  co_return res;
}

} // namespace jindou::actors
