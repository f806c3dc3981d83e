#pragma once

#include "messages/chat/conversations/line_run_row.hpp"
#include "storage/state/state.hpp"

#include <cstdint>
#include <vector>

namespace jindou::storage {

/// Knows which messages of one channel are system lines that count as read.
/// A group has them from feature level 6 on, and a one-to-one chat from 7 on.
/// A quiet press counts as such a line, except for the sender of its card.
/// Errors: those of the tables.
class line_runs {
public:
  /// `reader` is a `sender_digest`, or 0 for a user who has sent no card.
  line_runs(state& in, channel_row& of, std::uint64_t reader = 0)
      : in_(in), of_(of), reader_(reader) {
    // nop
  }

  /// Notes the channel's last message, `seq`, if it is such a line.
  result<void> add(message_seq seq, const command::append_message& x);

  /// Notes that the channel's last message, `seq`, is a quiet press.
  result<void> add_press(message_seq seq, std::uint64_t card_sender);

  /// Returns the run of the quiet press `seq`. For another message, its
  /// `card_sender` is 0.
  result<keyed::press_run_row> press_run_of(message_seq seq);

  /// Counts the lines above `after` up to `last` that have not been deleted.
  /// Only the first few hundred runs count, because a chat with more has about
  /// as many unread messages between them.
  result<message_seq> count(message_seq after, message_seq last);

  /// Returns `seq`, or the last earlier message that is no line.
  result<message_seq> skip_back(message_seq seq);

private:
  result<bool> can_exist() const;
  bool can_have_presses() const;
  bool takes(const command::append_message& x) const;
  result<void> extend(message_seq seq);

  /// Returns the presses on the reader's cards that end above `after`.
  result<std::vector<keyed::press_run_row>>
  presses_for_reader(message_seq after);

  state& in_;
  channel_row& of_;
  std::uint64_t reader_;
};

} // namespace jindou::storage
