#include "actors/user/device_sessions.hpp"

#include "actors/presence/kick_rules.hpp"
#include "actors/user/device_policy.hpp"
#include "actors/user/user_options.hpp"
#include "messages/basics/hash.hpp"
#include "messages/log/look_up.hpp"
#include "messages/metrics/counter.hpp"

#include <utility>

namespace jindou::actors {

namespace {

/// Sends the RECVs of `due` again whose messages are still readable. It sends
/// them from the applier's thread, so that no purge can come between the check
/// and the retry.
void resend_readable(const user_services& services, const session_ptr& to,
                     std::vector<unacked_recv> due) {
  // Without a read lease, this node may have missed a purge.
  std::erase_if(due, [&slots = *services.slots](const unacked_recv& x) {
    return !slots.cache_validity->has_read_lease(
      slots.group_of_hash(hash_of_channel(x.channel_type, x.channel_id)));
  });
  if (due.empty())
    return;
  fetch_readable query;
  query.messages.reserve(due.size());
  for (const auto& x : due)
    query.messages.push_back(
      {{x.channel_type, std::string{x.channel_id}}, x.seq});
  query.answer = make_reply<std::vector<bool>>(
    [to, due = std::move(due), stats = services.stats,
     traces = services.traces](const result<std::vector<bool>>& readable) {
      for (std::size_t i = 0; readable && i < due.size(); ++i) {
        if (!(*readable)[i])
          continue;
        stats->add(counter::recvs_resent);
        traces->resent(to->id(), due[i].id, due[i].attempts);
        to->send(due[i].frame, to, {.recvs = true});
      }
    });
  services.look_up(std::make_shared<look_up>(look_up{std::move(query)}));
}

} // namespace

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
  const auto& retry = services.config->message_retry;
  for (auto& to : all_)
    resend_readable(
      services, to,
      to->take_due(now - whole_ms(retry.interval), now, retry.max_count));
}

} // namespace jindou::actors
