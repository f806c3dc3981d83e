#pragma once

#include <cstddef>

namespace jindou::actors {

/// What one call has asked of the store. The client API charges it to the user.
struct call_work {
  /// A query takes about as long as reading this many rows.
  static constexpr std::size_t rows_per_query = 4;

  /// A member who joins or leaves has log entries and rows in two Raft groups.
  /// They have about this size, and this many copies of the uid.
  static constexpr std::size_t bytes_per_member = 300;
  static constexpr std::size_t uid_copies = 4;

  /// A line about a change of a group counts as four more calls. So a user who
  /// keeps joining and leaving is no louder than one who sends messages.
  static constexpr std::size_t bytes_per_line = std::size_t{16} << 10U;

  std::size_t rows_read = 0;
  /// The size of the messages that were read.
  std::size_t bytes_read = 0;
  /// The size of the search hits that were checked and highlighted.
  std::size_t bytes_searched = 0;
  /// The size of the commands that were proposed. It does not include messages.
  std::size_t bytes_written = 0;
  /// The call has read a user's chats in more than one step.
  bool reads_long_list = false;

  /// Counts one page of a user's conversations.
  void add_chats(std::size_t rows) {
    constexpr std::size_t long_list_min = 100;
    rows_read += rows;
    reads_long_list = reads_long_list || rows >= long_list_min;
  }
};

} // namespace jindou::actors
