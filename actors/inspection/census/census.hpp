#pragma once

#include "actors/inspection/node_parts.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Lists the actors in memory and their load. The values come from the queue
/// counters that each actor shares with other threads (its queue state,
/// `lease`). No request is sent to the actors, so a blocked actor appears in
/// the list like any other.
namespace jindou::actors::inspection {

/// The kinds of actors whose queue and load the shell can list.
enum class population : std::uint8_t { user, channel, pusher };

/// The load and state of one actor that is in memory.
struct actor_look {
  population kind = population::user;
  /// The key of the actor in its directory, or the number of a pusher.
  std::string key;
  /// The number of unfinished events, and the age of the oldest one.
  std::int64_t queue = 0;
  std::int64_t age_ns = 0;
  /// `rate` is in events per second. `busy` is the fraction of time in which
  /// the actor runs, from 0 to 1.
  double rate = 0;
  double busy = 0;
  std::string_view state;
};

/// The sort order of a list of actors. Actors with equal values are sorted by
/// name.
enum class ranking : std::uint8_t { name, queue, age, rate, busy };

struct census {
  /// The highest-ranked actors, in sort order.
  std::vector<actor_look> first;
  std::uint64_t total = 0;
};

/// Counts all actors of the given kinds, and returns the first `most` of them
/// in the order `by`.
census take_census(const node_parts& of, const std::vector<population>& kinds,
                   ranking by, std::size_t most);

/// Returns the load and state of one actor, read from its shared queue counters
/// (`lease`). `now_ns` is the current time on the steady clock.
actor_look look_at(population kind, std::string_view key, const lease& lease,
                   std::int64_t now_ns);

/// Returns the name of the actor as the shell shows and accepts it, for example
/// `user:alice`, `channel:g1/2` or `pusher:0`.
std::string name_of(const actor_look& x);

} // namespace jindou::actors::inspection
