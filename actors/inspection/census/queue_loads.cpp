#include "actors/inspection/census/queue_loads.hpp"

#include <algorithm>

namespace jindou::actors::inspection {

namespace {

/// Returns the queue lengths of one pool. It visits each actor in `from` once.
template <class Directory>
pool_load load_of(const Directory& from) {
  pool_load res;
  res.limit = from.queue_max();
  from.look([&res](auto&, const lease& x) {
    auto depth = x.depth();
    ++res.actors;
    res.queue += depth;
    res.longest = std::max(res.longest, depth);
    res.peak = std::max(res.peak, x.most());
  });
  return res;
}

} // namespace

pool_loads loads_of(const user_directory& users,
                    const channel_directory& channels,
                    const pusher_pool& pushers) {
  return {load_of(users), load_of(channels), load_of(pushers)};
}

} // namespace jindou::actors::inspection
