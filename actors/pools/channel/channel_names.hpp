#pragma once

#include "messages/actors.hpp"

#include <string>
#include <variant>
#include <vector>

namespace jindou::actors {

class channel_state;

/// What the applier tells a channel actor. A delivery holds `channel_news`.
using applier_event
  = std::variant<channel_delivery_ptr, applied_ptr, channel_fetched>;

/// The messages of a crowd travel with the names of their senders. The events
/// of the applier wait, in order, until those names are read.
struct name_handler {
  /// Passes an event to its handler, or lets it wait.
  static void take_in_order(channel_state& self, applier_event x);

  /// Passes on the events whose names have arrived, and reads further names.
  static void take_named(channel_state& self);

  /// True if a change of the flags, the lists or the rows waits.
  static bool awaits_change(const channel_state& self);

private:
  static void take_now(channel_state& self, const applier_event& x);
  static void read_names(channel_state& self);
  static std::vector<std::string> unnamed_senders(const channel_state& self,
                                                  const applier_event& x);
};

} // namespace jindou::actors
