#include "tests/whole_cluster/sabotage.hpp"

#include "tests/whole_cluster/process.hpp"

#include <algorithm>
#include <memory>
#include <variant>

namespace jindou::whole {

namespace {

/// Applies the defect `how` to a batch of messages. Returns the batch that the
/// channel actor should get, or null if it should get nothing.
channel_delivery_ptr spoiled(defect how, const channel_delivery_ptr& x) {
  auto& items = std::get<submit_batch>(x->content).items;
  if (how == defect::reverses_batches)
    std::ranges::reverse(items);
  if (how == defect::ignores_client_numbers)
    for (auto& item : items)
      item.client_msg_no = {};
  if (how == defect::acknowledges_unstored) {
    x->answer(errc::none);
    return nullptr;
  }
  if (how != defect::refuses_stored)
    return x;
  auto refuse = [x](channel_batch&, errc) { x->answer(errc::busy); };
  return std::make_shared<channel_delivery>(x->content, x->places(), refuse);
}

} // namespace

void sabotage(defect x, actors::user_services& users, process& in) {
  users.submit = [x, submit = users.submit](const channel_delivery_ptr& batch) {
    if (auto rest = spoiled(x, batch))
      submit(rest);
  };
  if (x == defect::never_ends_read_lease)
    in.after_each = [slots = users.slots] {
      for (group_id g = 0; g < slots->groups.size(); ++g)
        slots->cache_validity->publish(g, cache_validity::for_ever, false);
    };
}

void sabotage(defect x, actors::channel_services& channels) {
  if (x == defect::drops_pushes)
    channels.push = [push = channels.push](const push_delivery_ptr& batch) {
      // An unanswered push is no fault: the channel disconnects its receivers.
      if (timeline::current()->one_in(100))
        batch->answer(errc::none);
      else
        push(batch);
    };
}

void sabotage(defect x, cluster::link::transport_options& transport) {
  auto& presence
    = transport.receivers[static_cast<std::size_t>(peer::service::presence)];
  if (x == defect::ignores_remote_logins)
    presence.take = [](const peer::batch&) {};
  if (x == defect::misses_lost_links)
    presence.link = [notify = presence.link](const peer::link_state& state) {
      if (state.up)
        notify(state);
    };
}

void sabotage(defect x, channel_batch& call) {
  auto* read = std::get_if<history_request>(&call);
  if (read != nullptr && x == defect::hides_a_message)
    read->range.first = 2;
}

} // namespace jindou::whole
