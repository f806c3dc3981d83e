#pragma once

#include "storage/state/state.hpp"
#include "tests/support/memory_rows.hpp"

#include <deque>
#include <map>

namespace jindou::storage {

/// Keeps all rows, as a replica that never cuts: apply must not notice.
struct memory_removal final : row_removal {
  result<void> drop_messages(channel&, message_seq) override {
    return {};
  }

  result<void> drop_entries(raft::log_index) override {
    return {};
  }

  void drop_row(position) override {
    // nop
  }
};

/// The twin of the tables: the same state over plain maps, without cuts and
/// without a disk. What it does is what the tables must do.
class memory_tables final : public state, public channel_tables {
public:
  memory_tables(const cut_row& mark, duplicate_window limits);

  /// Keeps a record where the log would: apply reads it there again.
  void keep(position pos, byte_vector record);

  channel_tables& channels() override {
    return *this;
  }

  memory_rows& rows() override {
    return rows_;
  }

  memory_removal& removal() override {
    return removal_;
  }

  result<channel*> find(std::uint8_t type, std::string_view id) override;
  result<channel*> find(chan_t chan_no) override;
  channel* make(const channel_key& key, std::uint64_t time) override;
  void touch(channel& x) override;
  void append(channel& x, position pos, std::uint16_t hint,
              std::string_view sender) override;
  result<last_sent> last_of(channel& x, std::string_view uid) override;
  void drop_sender(channel& x, std::string_view uid) override;
  result<position> locate(channel& x, message_seq seq) override;
  void note_entry(raft::log_index index, position pos,
                  std::uint16_t hint) override;
  result<byte_vector> record_at(position pos) override;

  /// What a position block would say of one seq.
  struct place {
    position pos = 0;
    std::uint16_t hint = 0;

    friend bool operator==(const place&, const place&) = default;
  };

  /// Places of a channel from seq 1 on; of the log for channel 0.
  const std::vector<place>& places(chan_t chan_no);

private:
  memory_rows rows_;
  memory_removal removal_;
  std::deque<channel> channels_; // by number, from 1
  std::map<channel_key, chan_t, std::less<>> numbers_;
  std::map<chan_t, std::vector<place>> places_;
  std::map<std::pair<chan_t, std::string>, message_seq> senders_;
  std::map<position, byte_vector> records_;
};

} // namespace jindou::storage
