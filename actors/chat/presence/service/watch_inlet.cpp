#include "actors/chat/presence/service/watch_inlet.hpp"

#include "actors/basics/rate_limits/declared_rate.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::actors::watching {

watch_inlet::watch_inlet(sender send, std::function<moment()> now,
                         std::size_t weight_max)
    : send_(std::move(send)), now_(std::move(now)), shares_(weight_max) {
  // nop
}

void watch_inlet::on_own_change(const online_change& x) {
  send_([self = shared_from_this(), uid = std::string{x.uid}, device = x.device,
         online = x.online, silent_s = x.silent_s](presence_model& model) {
    if (online)
      return model.sessions.log_in(uid, device);
    const auto now = self->now_();
    model.sessions.log_out(uid, device.connection, now.after_silence(silent_s));
    self->shares_.give_back(
      uid, model.watches.replace(device.connection, {}, {}, now.steady_ms));
  });
}

void watch_inlet::on_update(node_id from, const presence_update& x) {
  send_([self = shared_from_this(), from, x](presence_model& model) {
    model.sessions.apply_update(from, x, self->now_());
  });
}

void watch_inlet::on_link_down(node_id node) {
  send_([self = shared_from_this(), node](presence_model& model) {
    model.sessions.lose_node(node, self->now_());
  });
}

void watch_inlet::on_changes(const std::vector<chat_change>& all) {
  if (weight() == 0)
    return;
  std::vector<chat_change> some;
  std::ranges::copy_if(all, std::back_inserter(some), can_change_watch_rights);
  if (!some.empty())
    send_([self = shared_from_this(),
           changes = std::move(some)](presence_model& model) {
      const auto now_ms = self->now_().steady_ms;
      for (const auto& x : changes)
        model.recheck(x, now_ms);
    });
}

errc watch_inlet::watch(connection_id connection, const std::string& watcher,
                        std::string_view payload) {
  TRY(list, parse_watch_command(payload));
  constexpr auto list_rate = declared_rate<rate_limits::connection_watch_lists>;
  constexpr auto user_list_rate = declared_rate<rate_limits::user_watch_lists>;
  const auto now_ms = now_().steady_ms;
  if (rates_.take(list_rate, std::to_string(connection), 1, now_ms) == 0
      || user_rates_.take(user_list_rate, watcher, 1, now_ms) == 0)
    return errc::rate_limited;
  const auto added = weight_of(list);
  if (!shares_.take(watcher, added))
    return errc::busy;
  auto replace = [self = shared_from_this(), connection, now_ms, added,
                  uid = watcher,
                  users = std::move(list)](presence_model& model) mutable {
    // No logout would remove the list of a session that has already ended.
    self->shares_.give_back(
      uid, model.sessions.is_connected(uid, connection)
             ? model.watches.replace(connection, uid, std::move(users), now_ms)
             : added);
  };
  if (send_(std::move(replace)))
    return errc::none;
  shares_.give_back(watcher, added);
  return errc::busy;
}

void watch_inlet::ask(std::vector<std::string> uids,
                      reply_ptr<std::vector<user_presence>> answer) {
  send_([self = shared_from_this(), all = std::move(uids),
         to = std::move(answer)](presence_model& model) {
    model.advance(self->now_().steady_ms);
    std::vector<user_presence> res;
    res.reserve(all.size());
    for (const auto& uid : all)
      res.push_back(model.state_of(uid));
    to->answer(std::move(res));
  });
}

} // namespace jindou::actors::watching
