// The last handler of the OnSend chain. It responds to the rejected SENDs, and
// passes the others to their channels.

#include "actors/pools/user/responses.hpp"
#include "actors/pools/user/sending.hpp"
#include "actors/pools/user/user.hpp"
#include "actors/pools/user/user_rejections.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/limits.hpp"

#include <cstddef>
#include <cstdint>
#include <exception>
#include <memory>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace jindou::actors {

namespace {

void answer_rejected(const user_services& services, sending& x) {
  std::vector<submit_item> rejected;
  for (auto& item : x.items)
    if (item.verdict != errc::none) {
      item.message_id = services.ids->next(services.now_ms());
      rejected.push_back(item);
    }
  if (rejected.empty())
    return;
  record_rejected_sends(services, x);
  for (std::size_t i = 0; i < x.items.size(); ++i)
    if (x.items[i].verdict != errc::none)
      x.frames[i] = nullptr;
  acknowledge(services, *x.from, rejected);
}

/// The frames of one batch: those from `first` up to `end` that are left and go
/// to the same channel as `head`.
struct batch_range {
  const wire::send_frame* head = nullptr;
  std::size_t first = 0;
  std::size_t end = 0;
  std::size_t count = 0;

  bool has_channel_of(const wire::send_frame* f) const {
    return f != nullptr && f->channel_type == head->channel_type
           && f->channel_id == head->channel_id;
  }
};

/// A batch ends before it becomes large. In a cluster, it also ends before a
/// stored message that follows a noPersist one, because that message must wait
/// for the other nodes.
batch_range batch_from(const sending& x, std::size_t first, bool in_cluster) {
  const auto* last = x.frames[first];
  batch_range res{last, first, first + 1, 1};
  // An item's payload can be a replacement, and far larger than its frame.
  for (auto bytes = x.items[first].payload.size(); res.end < x.frames.size();
       ++res.end) {
    const auto* f = x.frames[res.end];
    if (!res.has_channel_of(f))
      continue;
    bytes += x.items[res.end].payload.size();
    if (bytes > limits::submit_bytes_max
        || (in_cluster && last->flags.no_persist && !f->flags.no_persist))
      break;
    last = f;
    ++res.count;
  }
  return res;
}

/// A batch with all messages takes the items of `x` instead of copying them.
submit_batch make_batch(sending& x, const batch_range& of,
                        const std::string& uid) {
  const auto& f = *of.head;
  submit_batch res;
  res.channel
    = {f.channel_type, stored_channel_id(uid, f.channel_id, f.channel_type)};
  res.channel_id = f.channel_id;
  res.from_uid = uid;
  res.from = x.from->content.from;
  res.frames = shared_bytes{x.holder(), nullptr, 0};
  if (x.plain)
    res.plain = shared_bytes{x.plain, x.plain->data(), x.plain->size()};
  if (of.count == x.items.size()) {
    res.items = std::move(x.items);
    return res;
  }
  res.items.reserve(of.count);
  for (auto i = of.first; i < of.end; ++i)
    if (of.has_channel_of(x.frames[i]))
      res.items.push_back(x.items[i]);
  return res;
}

/// What throws gets a second chance: the message is stored.
void answer_sends(const user_services& services, const user_delivery& from,
                  const submit_batch& x) {
  for (auto failed = false;; failed = true)
    try {
      return acknowledge(services, from, x.items, x.committed_us);
    } catch (const std::exception&) {
      if (failed)
        throw;
    }
}

/// The batch's response function writes the SENDACKs, because a run of the user
/// actor for them alone would cost more than all the rest. The batch keeps the
/// deliveries of the socket alive. So their places stay taken, the actor cannot
/// retire, and its lease keeps the services. The function therefore needs only
/// two plain pointers, which fit into it without an allocation.
channel_delivery::answer_fun sendacks_for(const user_services& services,
                                          const user_delivery& from) {
  return [&services, &from](channel_batch& batch, errc why) {
    auto& done = std::get<submit_batch>(batch);
    for (auto& item : done.items) {
      if (why != errc::none)
        item.verdict = why;
      if (item.message_id == 0)
        item.message_id = services.ids->next(services.now_ms());
    }
    record_rejected_sends(services, *from.content.from, done);
    answer_sends(services, from, done);
  };
}

} // namespace

step user_state::submit(sending& x) {
  const auto& services = *x.self->services_;
  answer_rejected(services, x);
  for (std::size_t first = 0; first < x.frames.size(); ++first) {
    if (x.is_gone(first))
      continue;
    const auto range = batch_from(x, first, services.member != nullptr);
    auto batch = make_batch(x, range, x.self->uid_);
    services.traces->submitted(batch, x.taken_us);
    const auto delivery = std::make_shared<channel_delivery>(
      std::move(batch), static_cast<std::int64_t>(range.count),
      sendacks_for(services, *x.from));
    // These are not tried again after a fault, because a delivery that is
    // dropped on its way answers by that.
    for (auto i = range.first; i < range.end; ++i)
      if (range.has_channel_of(x.frames[i]))
        x.frames[i] = nullptr;
    services.submit(delivery);
  }
  return step::next();
}

} // namespace jindou::actors
