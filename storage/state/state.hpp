#pragma once

#include "messages/basics/mutant.hpp"
#include "messages/log/command_parts.hpp"
#include "messages/pools/views.hpp"
#include "storage/error.hpp"
#include "storage/schema/replica_rows.hpp"
#include "storage/schema/tables.hpp"
#include "storage/state/formats/dedupe_ring.hpp"
#include "storage/state/formats/head.hpp"
#include "storage/state/formats/revision_rows.hpp"
#include "storage/state/formats/rows.hpp"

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

/// The lists of those channels.
class member_tables {
public:
  virtual ~member_tables() = default;

  virtual result<bool> has(chan_t chan_no, command::list list,
                           std::string_view uid)
    = 0;
  virtual void add(chan_t chan_no, command::list list, const std::string& uid,
                   std::uint64_t since)
    = 0;
  virtual void remove(chan_t chan_no, command::list list,
                      const std::string& uid)
    = 0;
  virtual void clear(chan_t chan_no, command::list list) = 0;

  /// Returns the uids of a list, sorted.
  virtual result<std::vector<std::string>> list(chan_t chan_no,
                                                command::list which)
    = 0;

  /// Returns the first `limit` of a list behind `after`, sorted by uid.
  virtual result<std::vector<list_member>>
  members(chan_t chan_no, command::list which, std::string_view after,
          std::size_t limit)
    = 0;
};

/// The users of a replica and what belongs to them.
class user_tables {
public:
  virtual ~user_tables() = default;

  virtual result<std::optional<user_row>> user(std::string_view uid) = 0;
  virtual void put(const user_row& x) = 0;

  /// Deletes the record and the devices of a user.
  virtual result<void> drop_user(const std::string& uid) = 0;

  virtual result<std::optional<device_row>> device(std::string_view uid,
                                                   std::uint8_t flag)
    = 0;
  virtual void put(const device_row& x) = 0;

  virtual result<std::optional<conversation_row>>
  conversation(std::string_view uid, const channel_key& channel) = 0;
  virtual void put(const conversation_row& x) = 0;

  /// Returns the first `limit` conversations of a user behind `after`, in the
  /// order of their channels. `kind`: of `command::conversation_kind`.
  virtual result<std::vector<conversation_row>>
  conversations(std::string_view uid, std::uint8_t kind,
                const channel_key& after, std::size_t limit)
    = 0;
  virtual void drop_conversation(const std::string& uid,
                                 const channel_key& channel)
    = 0;
};

/// What some messages of those channels have beside their records.
class message_tables {
public:
  virtual ~message_tables() = default;

  /// Returns the streams of a message, sorted by key.
  virtual result<std::vector<stream_state>>
  streams(chan_t chan_no, const std::string& client_msg_no) = 0;
  virtual void put_stream(chan_t chan_no, const stream_row& x) = 0;

  /// Without a number, those of all messages of the channel.
  virtual void drop_streams(chan_t chan_no, const std::string& client_msg_no)
    = 0;

  /// Returns 0 if no message with that id has come from another server.
  virtual result<message_seq> imported_seq(chan_t chan_no, message_id id) = 0;
  virtual void put_moved(chan_t chan_no, const moved_row& x) = 0;
  virtual void drop_moved(chan_t chan_no, message_id id) = 0;

  /// Returns a node of `expired_seqs`. No bytes stand for no row.
  virtual result<byte_vector> expired_node(chan_t chan_no, std::uint32_t no)
    = 0;
  virtual void put_expired_node(chan_t chan_no, std::uint32_t no, byte_vector x)
    = 0;
};

/// The edited and deleted messages of those channels. A group at the first
/// feature level has none.
class revision_tables {
public:
  virtual ~revision_tables() = default;

  virtual result<std::optional<revision_row>> find(chan_t chan_no,
                                                   message_seq seq)
    = 0;
  virtual result<std::vector<revision_key>> list(const revision_range& x) = 0;
  virtual void put(chan_t chan_no, revision_row x) = 0;

  /// Deletes the revision of a message together with its edit requests.
  virtual void drop(chan_t chan_no, message_seq seq) = 0;

  virtual result<std::optional<edit_request_row>>
  request(chan_t chan_no, message_seq seq, const std::string& id) = 0;
  virtual void put(chan_t chan_no, const edit_request_row& x) = 0;
  virtual void drop_requests(chan_t chan_no, message_seq seq) = 0;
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
  virtual member_tables& lists() = 0;
  virtual user_tables& users() = 0;
  virtual message_tables& messages() = 0;
  virtual revision_tables& revisions() = 0;
  virtual row_removal& removal() = 0;

  /// The entry of the log that was applied last: channel 0.
  virtual void note_entry(raft::log_index index, position pos,
                          std::uint16_t hint)
    = 0;

  virtual result<std::optional<std::string>> control(std::string_view name) = 0;
  virtual void put_control(const std::string& name, const std::string& x) = 0;
  virtual void drop_control(const std::string& name) = 0;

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
