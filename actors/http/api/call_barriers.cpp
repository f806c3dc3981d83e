#include "actors/http/api/call_barriers.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/limits.hpp"
#include "messages/raft/cluster.hpp"

#include <bitset>
#include <functional>
#include <memory>

namespace jindou::actors::http {

using group_set = std::bitset<limits::slots + 1>;

/// The barriers of one call. Only the HTTP thread uses this state.
struct call_barriers {
  /// The groups in which the node has caught up since the call began.
  group_set passed;
  group_set changed;
  bool asked_ahead = false;
  /// The groups of the latest `catch_up`, and the function that ends its wait.
  group_set awaited;
  std::function<void(result<void>)> wake;
};

namespace {

call_barriers& barriers_of(http_call& call) {
  if (!call.barriers)
    call.barriers = std::make_shared<call_barriers>();
  return *call.barriers;
}

void ask_for_barrier(const http_call& call, const group_set& groups,
                     bool until_visible, reply_ptr<void> answer) {
  const auto& map = *call.options.node.slots;
  auto x = std::make_shared<barrier>();
  for (group_id group = 0; group < map.groups.size(); ++group)
    if (groups[group])
      x->groups.push_back(group);
  x->in_force = until_visible;
  x->answer = std::move(answer);
  map.barrier(std::move(x));
}

/// An election may take much of the time of a call, so a barrier has its own
/// deadline.
waiting<result<void>> pass_barrier(http_call& call, group_set groups,
                                   bool until_visible) {
  if (groups.none() || !in_cluster(call))
    co_return result<void>{};
  call.renew_deadline();
  auto slots = make_slots<void>(call);
  auto& state = barriers_of(call);
  if (!until_visible) {
    state.awaited = groups;
    state.wake = answer_to(slots);
  }
  ask_for_barrier(call, groups, until_visible,
                  make_reply<void>(answer_to(slots)));
  co_await slots->wait();
  call.renew_deadline();
  if (!slots->take(0))
    co_return until_visible ? errc::unknown : errc::unavailable;
  state.passed |= groups;
  co_return result<void>{};
}

void on_passed_ahead(call_barriers& state, const group_set& groups) {
  state.passed |= groups;
  if (state.wake && (state.awaited & ~state.passed).none())
    state.wake({});
}

} // namespace

bool in_cluster(const http_call& call) {
  const auto& map = call.options.node.slots;
  return map && map->barrier;
}

result<void, bad_request> need_newest_level(const http_call& call,
                                            std::string_view action) {
  if (call.options.node.has_newest_level())
    return {};
  return bad_request{std::string{action}
                     + " needs `upgrade finalize` in jindou-shell"};
}

waiting<result<void>> catch_up(http_call& call, const key_hashes& keys) {
  group_set groups;
  if (in_cluster(call)) {
    for (auto key : keys)
      groups.set(call.options.node.slots->group_of_hash(key));
    groups &= ~barriers_of(call).passed;
  }
  return pass_barrier(call, groups, false);
}

/// No read depends on this barrier, because one of its groups may just have
/// lost its leader. A read still asks for its own barrier if this one has not
/// finished, and continues when either finishes.
void catch_up_ahead(http_call& call) {
  if (!in_cluster(call) || std::exchange(barriers_of(call).asked_ahead, true))
    return;
  const auto& map = *call.options.node.slots;
  group_set groups;
  for (group_id group = 1; group < map.groups.size(); ++group)
    groups[group] = map.cache_validity->has_read_lease(group);
  if (groups.none())
    return;
  auto done = [gate = call.request.gate, weak = std::weak_ptr{call.barriers},
               groups](const result<void>& outcome) {
    if (outcome)
      gate->post([weak, groups] {
        if (auto state = weak.lock())
          on_passed_ahead(*state, groups);
      });
  };
  ask_for_barrier(call, groups, false, make_reply<void>(std::move(done)));
}

void note_change(http_call& call, std::uint64_t key) {
  if (in_cluster(call))
    barriers_of(call).changed.set(call.options.node.slots->group_of_hash(key));
}

waiting<result<void>> wait_until_visible(http_call& call) {
  return pass_barrier(call, barriers_of(call).changed, true);
}

waiting<result<void>> pass_control_barrier(http_call& call, bool in_force) {
  return pass_barrier(call, group_set{}.set(0), in_force);
}

waiting<result<void>> catch_up(http_call& call, const data_owners& owners) {
  group_set groups;
  for (auto owner : owners)
    groups.set(call.options.node.slots->group_of_owner(owner));
  return pass_barrier(call, groups & ~barriers_of(call).passed, false);
}

} // namespace jindou::actors::http
