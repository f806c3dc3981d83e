#include "actors/chat/streams/api/event_proposal.hpp"

#include "actors/basics/recording/traces.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/node_api/writes.hpp"

#include <utility>

namespace jindou::actors::http {

waiting<result<applied_list>> propose_event(http_call& call,
                                            const command::event_put& x,
                                            std::int64_t began_us) {
  const auto found_us = steady_us();
  co_await announce_event(call, x.channel, x.from_uid);
  const auto proposed_us = steady_us();
  proposal_list one;
  one.add(x.channel, x);
  auto done = co_await call.propose_all(std::move(one));
  if (auto& to = call.options.traces->streams(); to.is_on())
    to.add({x.channel, x.from_uid, x.event.event_type, x.event.key,
            x.message_id, done ? errc::none : done.error(), began_us, found_us,
            proposed_us, steady_us()});
  co_return done;
}

} // namespace jindou::actors::http
