#pragma once

#include "actors/recording/traces.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

namespace jindou::actors::inspection {

/// What became of one message at one connection. Times by the steady clock;
/// 0 = has not happened.
struct handover {
  connection_id to = 0;
  bool pushed = false;
  traces::push how = traces::push::done;
  std::int64_t pushed_us = 0;
  std::int64_t written_us = 0;
  std::int64_t acked_us = 0;
  /// How often it was written once more, and when the last time.
  unsigned resent = 0;
  std::int64_t resent_us = 0;
  /// It was closed since too much waited for it.
  bool too_slow = false;
  std::int64_t opened_us = 0;
  std::int64_t closed_us = 0;
};

/// Whose receipt is asked for.
struct receipt_question {
  std::string_view uid;
  /// Of the channel whose subscribers count.
  std::uint64_t channel_hash = 0;
  message_id id = 0;
  /// When it was sent: only changes of the list behind it count.
  std::int64_t sent_us = 0;
  /// Connections that the user has now.
  std::vector<connection_id> open;
};

/// What is remembered of one message and one user. Pure.
struct receipt {
  receipt(const trace_memory::view& from, const receipt_question& what);

  /// Every connection that the user is known to have had.
  std::vector<handover> links;
  /// Some pusher was through with it.
  bool pushed = false;
  std::int64_t pushed_us = 0;
  /// Some pusher had no place for it.
  bool push_full = false;

  /// The first change of the list behind the message.
  enum class change : std::uint8_t { none, joined, left };
  change first_change = change::none;
  std::int64_t changed_us = 0;

private:
  void find_links(const trace_memory::view& from, const receipt_question& what);
  void read(const trace& x, const receipt_question& what, std::uint64_t user);
  void read_list(const trace& x, const receipt_question& what,
                 std::uint64_t user);
  void read_push(const trace& x, message_id id);
  void read_link(const trace& x, message_id id);
  handover* find(connection_id who);
};

} // namespace jindou::actors::inspection
