#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/record.hpp"

#include <string>
#include <vector>

namespace jindou {

/// The uids whose subscription a command is about to change. The command may
/// still be rejected, so only the state before it is certain.
struct subscriber_change {
  channel_key channel;
  /// These uids are not subscribers before the command.
  std::vector<std::string> joining = {};
  /// These uids are subscribers before the command.
  std::vector<std::string> leaving = {};
};

/// Learns in which order the applier applies messages and changes of
/// subscribers. The calls run on the applier's thread and must not block.
class apply_observer {
public:
  virtual ~apply_observer() = default;

  virtual void before_message(group_id group, record::log_index index) = 0;
  virtual void before_change(subscriber_change x) = 0;

  /// Reports that a snapshot has replaced the replica of a group.
  virtual void on_replaced(group_id group) = 0;
};

} // namespace jindou
