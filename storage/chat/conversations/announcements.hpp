#pragma once

#include "messages/chat/conversations/alert_tables.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/state/state.hpp"

#include <string>

namespace jindou::storage {

/// Writes the rows of `alert_tables.hpp` for one entry and one group. A group
/// without messages needs none. It finds no channel, so a pointer to one stays
/// valid.
class announcements {
public:
  announcements(state& in, const record::head& head, const channel& of)
      : rows_(in.rows()), head_(head), of_(of) {
    // nop
  }

  /// Announces the messages up to now to `uid`.
  result<void> add(const std::string& uid, keyed::announced_by cause);

  /// Notes that the observer `uid` is no longer alerted.
  result<void> end_period(const std::string& uid);

private:
  result<keyed::alert_row> row_of(const std::string& uid);
  result<void> drop_oldest();

  keyed_tables& rows_;
  const record::head& head_;
  const channel& of_;
  bool has_dropped_ = false;
};

} // namespace jindou::storage
