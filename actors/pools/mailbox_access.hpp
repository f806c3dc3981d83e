#pragma once

#include <caf/fwd.hpp>
#include <caf/mailbox_element.hpp>

namespace jindou::actors {

/// Reads the mailbox of one CAF actor in the order of arrival. The mailbox is
/// an inbox for the senders, and behind it four queues for priorities and
/// streams, on six cache lines. CAF visits them all in each run. This class
/// uses one of them, and only if several messages have arrived together.
/// Shape: only the running actor calls it, and nothing else reads the mailbox.
class mailbox_reader {
public:
  /// Returns null if the mailbox is empty.
  caf::mailbox_element_ptr take(caf::scheduled_actor& self);

  bool has_more(caf::scheduled_actor& self) const;

  /// Lets the next message schedule the actor, so it may then run on another
  /// thread at once. Returns false if a message waits.
  bool try_sleep(caf::scheduled_actor& self) const;

private:
  bool has_queued_ = false;
};

/// Does what CAF's `enqueue` does, without the cache line of the virtual call.
/// Shape: `to` runs on the scheduler, and `x` is no request.
void put_into_mailbox(caf::abstract_actor& to, caf::mailbox_element_ptr x);

} // namespace jindou::actors
