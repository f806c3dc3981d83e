#include "actors/pools/user/user_watch.hpp"

#include "actors/pools/user/responses.hpp"
#include "actors/pools/user/user.hpp"
#include "actors/sessions/session_events.hpp"
#include "messages/metrics/counter.hpp"

#include <cstddef>
#include <vector>

namespace jindou::actors {

step watch_handler::run(sending& x) {
  const auto& services = *x.self->services_;
  for (std::size_t i = 0; i < x.items.size();) {
    const auto& frame = *x.frames[i];
    const auto may_be_command = frame.channel_id == well_known::system_uid
                                && frame.channel_type == channel_type::person
                                && x.items[i].verdict == errc::none;
    const auto verdict = may_be_command
                           ? services.watch(x.from->content.from->id(),
                                            x.self->uid_, x.items[i].payload)
                           : errc::unsupported;
    if (verdict == errc::unsupported) {
      ++i;
      continue;
    }
    auto item = x.items[i];
    item.verdict = verdict;
    item.message_id = services.ids->next(services.now_ms());
    if (item.verdict != errc::none) {
      services.stats->add(counter::presence_lists_rejected);
      services.user_events->record(rejected_send_event(
        *x.from->content.from, frame, item.message_id, verdict));
    }
    x.remove(i);
    acknowledge(services, *x.from, {item});
  }
  return step::next();
}

} // namespace jindou::actors
