#pragma once

#include "messages/chat/reactions/reaction_queries.hpp"
#include "storage/state/state.hpp"

#include <string>

namespace jindou::storage {

/// The stored totals of one message. A message is *tallied* from the moment at
/// which it has too many reactions to list them, until it has none. The feed
/// then has only one row for it, which names no user. So no change, read or
/// recall depends on the number of its reactions.
class reaction_tally {
public:
  reaction_tally(state& in, const channel_key& channel, message_seq seq)
      : state_(in), channel_(channel), seq_(seq) {
    // nop
  }

  /// False below feature level 10.
  bool is_possible() const;

  /// Returns the first tallied message from this one on, or the highest number.
  result<message_seq> next_tallied() const;

  result<bool> is_tallied() const;

  /// Counts the rows of the message, and takes them out of the feed.
  result<void> begin();

  /// Adds -1 or 1 to the users of an emoji.
  result<void> add(const std::string& emoji, int more);

  /// Reads the totals. `reader` can be empty.
  result<reaction_totals> totals(const std::string& reader) const;

private:
  result<std::uint32_t> users_of(const std::string& emoji) const;
  result<void> mark_own(const std::string& reader, reaction_totals& in) const;

  state& state_;
  const channel_key& channel_;
  message_seq seq_;
};

} // namespace jindou::storage
