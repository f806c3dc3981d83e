#pragma once

#include "storage/chat/search/index_file.hpp"
#include "storage/chat/search/index_row.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::storage {

/// Returns the row id of a message. `channel` is the index's own number.
constexpr std::int64_t index_id(std::int64_t channel, message_seq seq) {
  return channel << 32 | static_cast<std::int64_t>(seq & UINT32_MAX);
}

/// Names a message by the numbers that its Raft group has given it.
struct message_place {
  group_id group = 0;
  std::uint32_t chan_no = 0;
  message_seq seq = 0;
};

/// A channel or a streamed message that a sweep compares with the store.
struct swept_item {
  /// The sweep continues after this number.
  std::int64_t number = 0;
  channel_key channel;
  std::string client_msg_no = {};
};

/// Changes the rows of the search index. Repeating a change has no effect.
/// Shape: call the functions that change rows within `index_file::change`.
/// Errors: see `index_file::failure`.
class index_tables {
public:
  explicit index_tables(index_file& file) : file_(file) {
    // nop
  }

  /// Adds or replaces a message. `open` says that its streams can still change.
  void put(const message_place& at, const channel_key& channel,
           const index_row& x, bool open);

  void remove(const message_place& at);

  /// Hides the messages of a channel up to `to`. `purge` deletes them later.
  void hide(const channel_key& channel, message_seq to);

  /// Hides all messages of a group. New rows of the group are not affected.
  void hide_group(group_id group);

  /// Deletes some hidden or expired messages. Returns false if there were none.
  /// Units: ms since 1970.
  bool purge(std::uint64_t now);

  /// Returns the rows of the streamed messages that have this number.
  std::vector<std::int64_t> streamed(const channel_key& channel,
                                     std::string_view client_msg_no);

  void put_stream_text(std::int64_t id, std::string_view text, bool open);

  /// These two list the next channels, and the next messages with open streams.
  std::vector<swept_item> channels_from(group_id group, std::int64_t first);
  std::vector<swept_item> streams_from(group_id group, std::int64_t first);

private:
  std::int64_t number_of(const message_place& at);
  std::int64_t number_of(const channel_key& channel);
  void remove_rows(std::int64_t first, std::int64_t last);
  void purge_channel(std::int64_t channel, message_seq to);
  std::vector<swept_item> list(statement& query);

  statement sql(std::string_view text) {
    return {file_.db(), text};
  }

  index_file& file_;
  std::int64_t last_channel_ = 0;
  statement by_number_
    = sql("SELECT no FROM channel WHERE grp = ? AND chan_no = ?");
  statement by_name_
    = sql("SELECT no FROM channel WHERE name = ? AND type = ?");
  statement put_channel_ = sql("INSERT INTO channel VALUES(NULL,?,?,?,?,0)");
  statement put_message_ = sql("REPLACE INTO message VALUES(?,?,?,?,?,?,?)");
  statement put_stream_ = sql("REPLACE INTO stream VALUES(?,?,?,?)");
  statement hide_
    = sql("UPDATE channel SET hidden_to = max(hidden_to, ?2) WHERE no = ?1 AND "
          "EXISTS(SELECT 1 FROM message WHERE id BETWEEN ?3 AND ?3 + ?2)");
  statement hidden_
    = sql("SELECT no, hidden_to FROM channel WHERE hidden_to > 0 LIMIT 1");
  statement unhide_ = sql("UPDATE channel SET hidden_to = 0 WHERE no = ?");
  statement expired_
    = sql("SELECT id FROM message WHERE expires > 0 AND expires <= ? LIMIT 1");
  statement sizes_ = sql("SELECT id, length(text) FROM message "
                         "WHERE id BETWEEN ? AND ? ORDER BY id LIMIT 256");
  statement drop_messages_
    = sql("DELETE FROM message WHERE id BETWEEN ? AND ?");
  statement drop_streams_ = sql("DELETE FROM stream WHERE id BETWEEN ? AND ?");
  statement drop_channel_
    = sql("DELETE FROM channel WHERE no = ?1 AND NOT "
          "EXISTS(SELECT 1 FROM message WHERE id BETWEEN ?2 AND ?3)");
  statement streamed_
    = sql("SELECT id FROM stream WHERE name = ? AND id BETWEEN ? AND ?");
  statement text_ = sql("SELECT text FROM message WHERE id = ?");
  statement put_text_ = sql("UPDATE message SET text = ? WHERE id = ?");
  statement put_open_
    = sql("UPDATE stream SET open = ?1 WHERE id = ?2 AND open != ?1");
};

} // namespace jindou::storage
