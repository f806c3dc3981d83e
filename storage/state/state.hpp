#pragma once

#include "messages/basics/mutant.hpp"
#include "messages/log/changes/apply_observer.hpp"
#include "messages/log/changes/chat_change.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/pools/views.hpp"
#include "storage/error.hpp"
#include "storage/schema/replica_rows.hpp"
#include "storage/schema/tables.hpp"
#include "storage/state/formats/dedupe_ring.hpp"
#include "storage/state/formats/head.hpp"
#include "storage/state/formats/rows.hpp"
#include "storage/state/keyed_tables.hpp"
#include "storage/state/reads/table_reads.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::storage {

/// A damaged row: no fault of SQLite, so it costs one replica, not the node.
inline error damaged(std::string what) {
  error res;
  res.what = fault::corrupt;
  res.context = std::move(what);
  return res;
}

inline bool is_damage(const error& why) {
  return why.what == fault::corrupt && why.sqlite_code == 0;
}

/// A channel while somebody works on it.
struct channel {
  channel_row row;
  channel_head head;
  /// Of the last message, if somebody has seen it since the channel was read.
  message_id last_id = 0;
  /// The log index of the last message, under the same condition.
  raft::log_index last_entry = 0;
};

/// The channels of a replica and where their messages lie.
/// A pointer to a channel is good until the next call of `find` or `make`.
class channel_tables {
public:
  virtual ~channel_tables() = default;

  /// Returns a channel that was used before, else nullptr.
  virtual result<channel*> find(std::uint8_t type, std::string_view id) = 0;
  virtual result<channel*> find(chan_t chan_no) = 0;

  /// Makes a channel that `find` did not find and gives it the next number.
  virtual channel* make(const channel_key& key, std::uint64_t time) = 0;

  /// The row of this channel has changed.
  virtual void touch(channel& x) = 0;

  /// Gives a message of `sender` the next seq.
  virtual void append(channel& x, position pos, std::uint16_t hint,
                      std::string_view sender)
    = 0;

  /// Returns the last message that `uid` sent to a channel.
  virtual result<last_sent> last_of(channel& x, std::string_view uid) = 0;

  /// Returns the channel's last message from the time before the store recorded
  /// senders, or 0.
  virtual result<message_seq> last_unnoted(channel& /*of*/) {
    return message_seq{0};
  }

  /// Returns the sender of a message if that needs no read, and else nothing.
  virtual std::string_view recent_sender(channel& /*of*/, message_seq /*seq*/) {
    return {};
  }

  /// Forgets which message `uid` sent last to a channel.
  /// Shape: the group has feature level 2, and the channel has had a message.
  virtual void drop_sender(channel& x, std::string_view uid) = 0;

  /// Where a message lies; 0 if it is removed, or what says so is damaged.
  /// Shape: `1 <= seq <= last_seq`.
  virtual result<position> locate(channel& x, message_seq seq) = 0;

  /// Reads a stored record; empty if there is no readable row.
  virtual result<byte_vector> record_at(position pos) = 0;

  /// Somebody has found that the message at a position is damaged.
  virtual void pass_over(const channel& /*of*/, message_seq /*seq*/,
                         position /*pos*/) {
    // nop
  }
};

/// Gives up rows of the log of a replica. Each node erases them in its own
/// time, so nothing may depend on whether they are still there.
class row_removal {
public:
  virtual ~row_removal() = default;

  /// Drops the messages behind `removed_to`, up to a seq.
  virtual result<void> drop_messages(channel& x, message_seq to) = 0;

  /// Drops the entries behind `keep_from` that stored none, up to an index.
  virtual result<void> drop_entries(raft::log_index to) = 0;

  virtual void drop_row(position pos) = 0;
};

/// The applied state of one replica, as `apply` changes it and reads see it.
/// Implemented over the tables (`replica_store`) and over plain maps
/// (`memory_tables`), which must agree in everything.
class state {
public:
  /// `limits` count only until the log has said them.
  state(const cut_row& mark, duplicate_window limits, std::uint64_t salt)
      : mark_(mark), ring_(mark.window.known() ? mark.window : limits, salt) {
    JINDOU_MUTANT_POINT("window-from-options", ring_.limit(limits));
    ring_.restart(mark.dd_next);
  }

  state(const state&) = delete;
  state& operator=(const state&) = delete;
  virtual ~state() = default;

  /// How far this state is, and what else is one value per replica.
  cut_row& mark() {
    return mark_;
  }

  const cut_row& mark() const {
    return mark_;
  }

  dedupe_ring& ring() {
    return ring_;
  }

  virtual channel_tables& channels() = 0;
  virtual keyed_tables& rows() = 0;
  virtual row_removal& removal() = 0;

  /// The entry of the log that was applied last: channel 0.
  virtual void note_entry(raft::log_index index, position pos,
                          std::uint16_t hint)
    = 0;

  /// `apply` adds the changes of chats to this list, unless it is null.
  std::vector<chat_change>* reported_changes = nullptr;

  /// What the last entry with `applied::changes_notes` has done to the notes.
  subscriber_change changed_notes;

protected:
  cut_row mark_;
  dedupe_ring ring_;
};

/// Last number a channel can have. The numbers above keep the log's own blocks
/// once its index does not fit into one channel's keys any more.
constexpr chan_t chan_no_max = chan_max - 1'024;

/// Last seq whose block has a key.
constexpr message_seq seq_max = 0xffff'ffff;

/// Key of a block of the log: channel 0, continued from the top.
constexpr std::int64_t log_ix_key(rep_t rep, std::uint64_t block) {
  auto high = static_cast<chan_t>(block >> 26);
  auto low = static_cast<std::uint32_t>(block & chan_max);
  return ix_key(rep, high == 0 ? 0 : chan_max - high + 1, low);
}

} // namespace jindou::storage
