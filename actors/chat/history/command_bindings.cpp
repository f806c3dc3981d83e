#include "actors/chat/history/command_bindings.hpp"

#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/dialects.hpp"
#include "messages/tables/feature_rows.hpp"

#include <cstddef>
#include <map>
#include <utility>

namespace jindou::actors {

namespace {

using keyed::command_binding_row;

bool begins_unbound(const option_values& options) {
  return has_rule(options, dialect_rule::commands_need_binding);
}

/// Returns for each binding its stored row, or none.
waiting<result<std::vector<command_bindings>>>
find_bindings(node_call& call, const command_bindings& all) {
  std::vector<fetch_rows> queries;
  queries.reserve(all.size());
  for (const auto& x : all)
    queries.push_back(keyed::query_rows(
      keyed::row_with<command_binding_row>(x.uid, x.channel)));
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  std::vector<command_bindings> res;
  res.reserve(found.size());
  for (auto& rows : found)
    res.push_back(keyed::rows_as<command_binding_row>(std::move(rows)));
  co_return res;
}

/// Unlike `read_ends`, it fails if a Raft group is down. A wrong 0 would give a
/// user the earlier commands.
waiting<result<std::map<channel_key, message_seq>>>
read_last_commands(node_call& call, const command_bindings& all) {
  std::map<channel_key, message_seq> res;
  for (const auto& x : all) {
    if (res.contains(x.channel))
      continue;
    call.renew_deadline();
    CO_TRY(view, co_await fetch_view(call, x.channel));
    res.emplace(x.channel, view.last_seq);
  }
  co_return res;
}

waiting<result<void>> store_bindings(node_call& call, proposal_list all) {
  if (all.size() != 0)
    CO_TRY(co_await call.propose_all(std::move(all)));
  co_return result<void>{};
}

} // namespace

waiting<result<void>> read_bindings(node_call& call,
                                    const option_values& options,
                                    command_bindings& all) {
  if (all.empty())
    co_return result<void>{};
  const auto usual = begins_unbound(options) ? command_binding_row::unbound : 0;
  CO_TRY(stored, co_await find_bindings(call, all));
  for (std::size_t i = 0; i < all.size(); ++i)
    all[i].after_seq = stored[i].empty() ? usual : stored[i].front().after_seq;
  co_return result<void>{};
}

waiting<result<void>> bind_commands(node_call& call,
                                    const option_values& options,
                                    command_bindings all) {
  const auto binds_new_users = begins_unbound(options);
  CO_TRY(last, co_await read_last_commands(call, all));
  CO_TRY(stored, co_await find_bindings(call, all));
  proposal_list writes;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto is_new = stored[i].empty();
    if (is_new ? !binds_new_users
               : stored[i].front().after_seq != command_binding_row::unbound)
      continue;
    all[i].after_seq = last.at(all[i].channel);
    auto put = keyed::put_row(all[i]);
    // Of two calls at the same time, the second must not move the beginning.
    if (is_new)
      keyed::keep_field(put, &command_binding_row::after_seq);
    writes.add(data_owner::user(all[i].uid), std::move(put));
  }
  co_return co_await store_bindings(call, std::move(writes));
}

waiting<result<void>> unbind_commands(node_call& call,
                                      const option_values& options,
                                      command_bindings all) {
  proposal_list writes;
  for (auto& x : all) {
    const auto owner = data_owner::user(x.uid);
    x.after_seq = command_binding_row::unbound;
    if (begins_unbound(options))
      writes.add(owner,
                 keyed::drop_rows<command_binding_row>(x.uid, x.channel));
    else
      writes.add(owner, keyed::put_row(x));
  }
  co_return co_await store_bindings(call, std::move(writes));
}

} // namespace jindou::actors
