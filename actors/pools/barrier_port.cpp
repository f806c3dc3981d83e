#include "actors/pools/barrier_port.hpp"

#include "messages/basics/hash.hpp"

#include <caf/actor_cast.hpp>
#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>

#include <initializer_list>
#include <map>
#include <utility>
#include <vector>

namespace jindou::actors {

namespace {

std::vector<group_id>
groups_without_lease(const slot_map& slots,
                     std::initializer_list<std::uint64_t> keys) {
  std::vector<group_id> res;
  for (auto hash : keys) {
    auto group = slots.group_of_hash(hash);
    if (!slots.cache_validity->has_read_lease(group)
        && (res.empty() || res[0] != group))
      res.push_back(group);
  }
  return res;
}

/// Sends the read request `x` to the applier. If this node holds no read lease
/// for a Raft group that `x` reads, its data may be stale. The request then
/// first waits until this node has applied all committed entries of that group
/// (a read barrier).
/// Shape: `keys` are the hashes of the one or two keys that `x` reads.
template <class Question>
void ask_after_barrier(const slot_map& slots, const read_port& applier,
                       const Question& x,
                       std::initializer_list<std::uint64_t> keys) {
  auto groups = groups_without_lease(slots, keys);
  if (groups.empty())
    return caf::anon_send(applier, x);
  auto passed = make_reply<void>([applier, x](const result<void>& outcome) {
    if (outcome)
      caf::anon_send(applier, x);
    else
      x->answer->answer(outcome.error());
  });
  slots.barrier(std::make_shared<barrier>(
    barrier{std::move(groups), false, std::move(passed)}));
}

/// The actor that `add_barrier_port` starts. It is dynamically typed, so that
/// it can forward all other read requests without listing their types.
caf::behavior barrier_port(caf::event_based_actor* self,
                           const slot_map_ptr& direct, const read_port& to) {
  auto applier = caf::actor_cast<caf::actor>(to);
  self->set_default_handler(
    [applier](caf::scheduled_actor*,
              caf::message_view& x) -> caf::result<caf::message> {
      caf::anon_send(applier, x.move_content_to_message());
      return caf::delegated<caf::message>{};
    });
  return {
    [direct, to](const fetch_user_ptr& x) {
      ask_after_barrier(
        *direct, to, x,
        {hash_of_user(x->uid), hash_of_channel(channel_type::person, x->uid)});
    },
    [direct, to](const fetch_channel_ptr& x) {
      ask_after_barrier(*direct, to, x,
                        {hash_of_channel(x->channel.type, x->channel.id)});
    },
    [direct, to](const fetch_person_ptr& x) {
      ask_after_barrier(*direct, to, x,
                        {hash_of_channel(channel_type::person, x->owner)});
    },
  };
}

} // namespace

void add_barrier_port(caf::actor_system& system, slot_map& slots) {
  if (!slots.barrier)
    return;
  const auto direct = std::make_shared<const slot_map>(slots);
  std::map<caf::actor_id, read_port> ports;
  for (auto& group : slots.groups) {
    auto& port = ports[group.applier.id()];
    if (!port)
      port = caf::actor_cast<read_port>(
        system.spawn<caf::hidden>(barrier_port, direct, group.applier));
    group.applier = port;
  }
}

} // namespace jindou::actors
