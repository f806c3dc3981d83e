#include "actors/user/device_sessions.hpp"

#include "actors/user/device_policy.hpp"
#include "actors/user/user_options.hpp"
#include "messages/counter.hpp"

#include <chrono>

namespace jindou::actors {

void device_sessions::make_way_for(const session_identity& fresh) {
  using namespace std::chrono_literals;
  for (auto& old : all_) {
    auto who = old->identity();
    if (!who)
      continue;
    auto fate = device_policy::of(fresh, *who);
    if (fate == device_policy::fate::kick)
      old->close(wire::reason::connect_kick, "login in other device", 2s);
    else if (fate == device_policy::fate::replace)
      old->close(wire::reason::unknown, {}, 2s);
  }
}

/// Another device takes over: the words and the time are v2's.
void device_sessions::kick_all(const set_token& by) {
  for (auto& old : all_) {
    auto who = old->identity();
    if (who && who->device_flag == by.device_flag)
      old->close(wire::reason::connect_kick, "账号在其他设备上登录",
                 std::chrono::seconds{10});
  }
}

/// The flag of a visitor is what he says: it keeps none of his sessions, and
/// none lingers.
void device_sessions::end(const end_sessions& which, bool is_visitor) {
  auto all = !which.device_flag || is_visitor;
  for (auto& one : all_) {
    auto who = one->identity();
    if (all || (who && who->device_flag == *which.device_flag))
      one->close(which.why, {},
                 is_visitor ? std::chrono::seconds{0} : which.linger);
  }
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
