#pragma once

#include "messages/log/retention.hpp"
#include "storage/state/checkpoints/journal.hpp"
#include "storage/state/state_tables.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace jindou::storage {

/// What retention needs to know of a message.
struct message_facts {
  /// False: its row is damaged or gone, and the rest says nothing.
  bool readable = false;
  /// Histories show the streams of its number with it.
  bool streamed = false;
  /// Units: ms since 1970.
  std::uint64_t time = 0;
  /// Likewise; 0: never.
  std::uint64_t expires = 0;
  message_id id = 0;
  chan_t chan_no = 0;
  std::string client_msg_no;
};

/// One replica as cuts and folds have left it on disk: behind the applier,
/// never ahead, and read without keeping it waiting. What is damaged reads as
/// absent. So does everything behind a fault of the disk, which sticks.
class stored_history {
public:
  explicit stored_history(connection db);

  stored_history(const stored_history&) = delete;
  stored_history& operator=(const stored_history&) = delete;

  /// Turns to the last cut of a group; false if it has no healthy replica.
  bool open(group_id group);

  const cut_row& cut() const {
    return cut_;
  }

  /// Returns the first fault since `open`.
  const result<void>& outcome() const {
    return outcome_;
  }

  /// Says whether any type or channel has a policy.
  bool has_policies();

  /// Returns the value of the policy of a channel, else of its type.
  std::string policy_of(const channel_key& key);

  /// Returns how far all webhooks have reported; everything if there are none.
  raft::log_index reported();

  /// Returns a channel with its head as of the last fold.
  std::optional<channel> channel_at(chan_t chan_no);

  /// Returns the first channel of `first`...`last` that has hidden messages on
  /// disk; 0: none.
  chan_t first_with_hidden(chan_t first, chan_t last);

  /// Says no if the channel has changed since it was read.
  bool has_expired(channel& in, message_seq seq);

  bool has_streams(chan_t chan_no);
  bool has_streams(chan_t chan_no, const std::string& client_msg_no);

  /// Returns block `no` of the log; empty if it is lost.
  position_block log_block(std::uint64_t no);

  /// Returns where an entry lies; 0 if that is lost.
  position entry_position(raft::log_index index);

  /// Likewise. Shape: `1 <= seq <= last_seq`.
  position position_of(const channel& in, message_seq seq);

  /// Returns the block that says so; empty if it is lost.
  position_block block_of(const channel& in, message_seq seq);

  /// Returns the messages of all channels that await a fold.
  std::vector<journal_entry> unfolded();

  message_facts message_at(position pos);

  connection& db() {
    return db_;
  }

private:
  template <class T>
  T or_absent(result<T> x);
  std::int64_t number_from(statement& query);

  connection db_;
  state_tables tables_;
  statement cut_of_;
  statement policies_;
  statement reported_;
  statement hidden_;
  statement any_stream_;
  statement streams_;
  cut_row cut_;
  result<void> outcome_;
};

} // namespace jindou::storage
