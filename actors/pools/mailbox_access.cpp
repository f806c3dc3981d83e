#include "actors/pools/mailbox_access.hpp"

#include <caf/actor_system.hpp>
#include <caf/scheduled_actor.hpp>
#include <caf/scheduler/abstract_coordinator.hpp>

#include <tuple>
#include <utility>

namespace jindou::actors {

namespace {

using caf_mailbox = caf::scheduled_actor::mailbox_type;
using caf_inbox = caf_mailbox::lifo_inbox_type;

caf_inbox& inbox_of(caf_mailbox& x);

/// CAF has no accessor for the inbox. An explicit instantiation may name a
/// private member, and the compiler checks its type.
template <caf_inbox caf_mailbox::* Member>
struct inbox_accessor {
  friend caf_inbox& inbox_of(caf_mailbox& x) {
    return x.*Member;
  }
};

template struct inbox_accessor<&caf_mailbox::inbox_>;

/// Reverses a linked list, and returns its new first element.
caf::mailbox_element* reversed_messages(caf::mailbox_element* first) {
  caf::mailbox_element* res = nullptr;
  while (first != nullptr) {
    auto* rest = caf_inbox::promote(first->next);
    first->next = res;
    res = std::exchange(first, rest);
  }
  return res;
}

} // namespace

caf::mailbox_element_ptr mailbox_reader::take(caf::scheduled_actor& self) {
  auto& queue = std::get<caf::scheduled_actor::normal_queue_index>(
    self.mailbox().queue().queues());
  if (!has_queued_) {
    auto* newest = inbox_of(self.mailbox()).take_head();
    if (newest == nullptr || newest->next == nullptr)
      return caf::mailbox_element_ptr{newest};
    // CAF's `lifo_append` would do this, but with an invalid cast.
    auto* oldest = reversed_messages(newest);
    while (oldest != nullptr)
      queue.push_back(std::exchange(oldest, caf_inbox::promote(oldest->next)));
  }
  auto res = queue.take_front();
  has_queued_ = !queue.empty();
  return res;
}

bool mailbox_reader::has_more(caf::scheduled_actor& self) const {
  return has_queued_ || !inbox_of(self.mailbox()).empty();
}

bool mailbox_reader::try_sleep(caf::scheduled_actor& self) const {
  return !has_queued_ && inbox_of(self.mailbox()).try_block();
}

void put_into_mailbox(caf::abstract_actor& to, caf::mailbox_element_ptr x) {
  auto& self = static_cast<caf::scheduled_actor&>(to);
  if (self.mailbox().push_back(std::move(x))
      != caf::intrusive::inbox_result::unblocked_reader)
    return;
  intrusive_ptr_add_ref(self.ctrl()); // The scheduler releases it.
  self.ctrl()->home_system->scheduler().enqueue(&self);
}

} // namespace jindou::actors
