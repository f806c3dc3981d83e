#pragma once

#include "actors/inspection/node_parts.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Who lives here and how much each has to do, read from leases: no actor is
/// asked, so one that hangs is seen like all others.
namespace jindou::actors::inspection {

/// Kinds of actors that have a lease.
enum class population : std::uint8_t { user, channel, pusher };

/// One living actor.
struct actor_look {
  population kind = population::user;
  /// As its directory knows it.
  std::string key;
  /// Events without an answer, and for how long the oldest is there.
  std::int64_t queue = 0;
  std::int64_t age_ns = 0;
  /// Events in one second, and share of the time, 0 to 1.
  double rate = 0;
  double busy = 0;
  std::string_view state;
};

/// What comes first; actors that are alike stand in the order of their names.
enum class ranking : std::uint8_t { name, queue, age, rate, busy };

struct census {
  /// The first of them, in order.
  std::vector<actor_look> first;
  std::uint64_t total = 0;
};

/// Looks at all actors of some kinds and keeps the first `most`.
census take_census(const node_parts& of, const std::vector<population>& kinds,
                   ranking by, std::size_t most);

/// Reads one lease. `now_ns` is the steady clock.
actor_look look_at(population kind, std::string_view key, const lease& lease,
                   std::int64_t now_ns);

/// `user:alice`, `channel:g1/2`, `pusher:0`: what shells are told and tell.
std::string name_of(const actor_look& x);

} // namespace jindou::actors::inspection
