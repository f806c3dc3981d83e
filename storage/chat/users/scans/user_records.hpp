#pragma once

#include "messages/chat/history/expiry.hpp"
#include "messages/chat/users/user_export.hpp"
#include "storage/chat/users/scans/user_scan.hpp"

#include <cstddef>
#include <cstdint>
#include <utility>

namespace jindou::storage {

/// Collects one page of the export of a user. The order of the records depends
/// only on replicated state, so it is the same on every node.
class user_records {
public:
  user_records(export_cursor from, std::size_t records_max, expiry lifetimes)
      : at_(std::move(from)), records_max_(records_max), lifetimes_(lifetimes) {
    // nop
  }

  const export_cursor& cursor() const {
    return at_;
  }

  bool full() const {
    return records_.size() >= records_max_ || bytes_ >= bytes_enough;
  }

  /// Adds the next records of the part `cursor().part`, and moves the cursor to
  /// the next part after the last one. `scan` reads the group of that part.
  /// Errors: errors from reading.
  result<void> step(user_scan& scan);

  std::vector<exported_record> take() {
    return std::move(records_);
  }

private:
  /// The HTTP thread converts this much to JSON in a few milliseconds.
  static constexpr std::size_t bytes_enough = 2 << 20;

  void add(exported_record x, std::size_t bytes);
  void next_stage();
  void add_account(user_scan& scan);
  void add_conversations(user_scan& scan, std::uint8_t kind);
  void add_channels(user_scan& scan);
  void add_feature_rows(user_scan& scan);
  bool add_files(user_scan& scan);
  bool add_channel(user_scan& scan, user_channel& in);
  void add_memberships(user_scan& scan, const user_channel& in);
  void add_list(user_scan& scan, const user_channel& in, command::list which);
  void add_message(user_scan& scan, user_channel& in);

  export_cursor at_;
  std::size_t records_max_;
  expiry lifetimes_;
  std::vector<exported_record> records_;
  std::size_t bytes_ = 0;
};

} // namespace jindou::storage
