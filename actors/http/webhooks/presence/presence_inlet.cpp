#include "actors/http/webhooks/presence/presence_inlet.hpp"

#include "messages/pools/session.hpp"

#include <utility>

namespace jindou::actors::webhooks {

presence_inlet::presence_inlet(executor run, executor defer,
                               session_ledger& sessions,
                               delivery_history& history)
    : run_(std::move(run)),
      defer_(std::move(defer)),
      sessions_(&sessions),
      history_(&history) {
  // nop
}

void presence_inlet::on_own_change(const online_change& x) {
  post_change([to = sessions_, online = x.online, who = session_of(x),
               end = x.end != nullptr ? *x.end : session_end{}] {
    to->apply_own({who.uid, who.device, online, 0, who.device_id, &end});
  });
}

void presence_inlet::on_update(node_id from, const presence_update& x) {
  post_change([to = sessions_, from, x] { to->apply_update(from, x); });
}

void presence_inlet::on_link_down(node_id node) {
  post_change([to = sessions_, node] { to->link_down(node); });
}

void presence_inlet::before_message(group_id group, record::log_index index) {
  auto changes = changes_.load();
  if (std::exchange(marked_at_[group], changes) != changes)
    defer_([to = history_, group, index] { to->mark(group, index); });
}

void presence_inlet::before_change(subscriber_change x) {
  post_change([to = history_, change = std::move(x)] { to->add(change); });
}

void presence_inlet::on_replaced(group_id group) {
  post_change([to = history_, group] { to->forget_marks(group); });
}

/// The count rises after the task is queued, so the next mark follows the task.
void presence_inlet::post_change(std::function<void()> task) {
  run_(std::move(task));
  ++changes_;
}

} // namespace jindou::actors::webhooks
