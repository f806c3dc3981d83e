#pragma once

#include "actors/http/api/answer_slots.hpp"
#include "actors/http/api/json/json_body.hpp"
#include "messages/actors.hpp"
#include "messages/basics/hash.hpp"
#include "messages/log/look_up.hpp"

#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

/// Makes HTTP calls consistent in a cluster. A call waits only for the Raft
/// groups that it reads or changes, so a group without a leader fails no other
/// calls. On a single node, nothing in this file waits.
namespace jindou::actors::http {

/// The hashes of users, channels or notes. A hash selects a Raft group.
using key_hashes = std::vector<std::uint64_t>;

/// True if the node is a member of a cluster.
bool in_cluster(const http_call& call);

/// Rejects `action`, such as "deleting a message", in a cluster whose upgrade
/// is not finalized. Call it before proposing a command of the newest level.
result<void, bad_request> need_newest_level(const http_call& call,
                                            std::string_view action);

/// Waits until this node has applied every write to the groups of `keys` that
/// any node had acknowledged when the call began. A call waits at most once for
/// each group.
/// Errors: `errc::unavailable`.
waiting<result<void>> catch_up(http_call& call, const key_hashes& keys);

/// Starts to catch up in all groups that have a read lease, without waiting.
/// Call it before a read whose result names further groups. The later reads
/// then need no round trip of their own.
void catch_up_ahead(http_call& call);

/// Records that the call changes data that actors cache. The response then
/// waits until the change of the group of `key` is visible on all nodes.
void note_change(http_call& call, std::uint64_t key);

inline std::uint64_t hash_of_key(const channel_key& x) {
  return hash_of_channel(x.type, x.id);
}

/// The same for the groups of the owners that `owner_of` returns.
waiting<result<void>> catch_up(http_call& call, const data_owners& owners);

inline data_owner owner_of(const channel_order& x) {
  return data_owner::channel(x.channel);
}

/// The coroutine of `query_store` in a cluster.
template <class Query, class Ask>
auto query_after_barrier(http_call& call, Query x, Ask ask)
  -> decltype(ask(call, std::move(x))) {
  const data_owners owners{owner_of(x)};
  if (auto here = co_await catch_up(call, owners); !here)
    co_return here.error();
  co_return co_await ask(call, std::move(x));
}

/// Catches up in the groups that `x` reads, and then returns `ask(call, x)`.
/// Every single query for stored data must pass through this function.
template <class Query, class Ask>
auto query_store(http_call& call, Query x, Ask ask) {
  return in_cluster(call) ? query_after_barrier(call, std::move(x), ask)
                          : ask(call, std::move(x));
}

} // namespace jindou::actors::http
