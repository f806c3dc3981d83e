#include "actors/user/device_sessions.hpp"

#include "actors/presence/kick_rules.hpp"
#include "actors/user/device_policy.hpp"
#include "actors/user/user_options.hpp"
#include "messages/metrics/counter.hpp"

namespace jindou::actors {

void device_sessions::make_way_for(const session_identity& fresh) {
  for (auto& old : all_) {
    auto who = old->identity();
    if (!who)
      continue;
    auto fate = device_policy::of(fresh, *who);
    if (fate != device_policy::fate::keep)
      kick_for_login(fresh.uid, old->id(), fate).apply_to(*old);
  }
}

void device_sessions::end(const kick_request& which) {
  for (auto& one : all_)
    which.apply_to(*one);
}

void device_sessions::push_again(const user_services& services) {
  auto now = services.steady_ms();
  for (auto& to : all_)
    for (auto& x :
         to->take_due(now - whole_ms(services.config->message_retry.interval),
                      now, services.config->message_retry.max_count)) {
      services.stats->add(counter::recvs_resent);
      services.traces->resent(to->id(), x.id, x.attempts);
      to->send(std::move(x.frame), to);
    }
}

} // namespace jindou::actors
