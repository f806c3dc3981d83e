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
    ++res.actors;
    add_queue(x, res);
  });
  return res;
}

} // namespace

void add_queue(const lease& x, pool_load& to) {
  auto depth = x.depth();
  to.queue += depth;
  to.longest = std::max(to.longest, depth);
  to.peak = std::max(to.peak, x.most());
}

pool_load load_of(const pusher_pool& pushers) {
  return load_of<pusher_pool>(pushers);
}

pool_loads loads_of(const user_directory& users,
                    const channel_directory& channels,
                    const pusher_pool& pushers) {
  return {load_of(users), load_of(channels), load_of(pushers)};
}

} // namespace jindou::actors::inspection
