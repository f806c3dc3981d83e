#pragma once

#include "messages/pools/channel.hpp"

#include <cstdint>
#include <functional>
#include <memory>

namespace jindou {

/// Hears what the applier carries out, whoever has proposed it: in the order of
/// each log, and before it counts as applied at this node. Called in the thread
/// of the applier; must not block.
class applied_listener {
public:
  /// Reads record and lists of a channel; null: they cannot be read.
  using read_fun
    = std::function<std::shared_ptr<const channel_view>(const channel_key&)>;

  virtual ~applied_listener() = default;

  /// `read` may be called until this returns.
  virtual void on_news(channel_news x, const read_fun& read) = 0;

  /// A command that apply did not refuse and that is about a user, a device, or
  /// the record or lists of a channel, or a value of the control group.
  /// `replayed`: it stood in the log when this process started.
  virtual void on_command(const command::any& x, bool replayed) = 0;
};

} // namespace jindou
