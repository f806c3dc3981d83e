#pragma once

#include "storage/state/state.hpp"
#include "tests/support/memory_revisions.hpp"

#include <deque>
#include <map>
#include <set>
#include <tuple>

namespace jindou::storage {

/// The part of `memory_tables` that is about single messages.
struct memory_messages final : message_tables {
  result<std::vector<stream_state>>
  streams(chan_t chan_no, const std::string& client_msg_no) override {
    std::vector<stream_state> res;
    for (auto& [key, x] : by_number[{chan_no, client_msg_no}])
      res.push_back(x);
    return res;
  }

  void put_stream(chan_t chan_no, const stream_row& x) override {
    by_number[{chan_no, x.client_msg_no}][x.key] = x;
  }

  void drop_streams(chan_t chan_no, const std::string& client_msg_no) override {
    std::erase_if(by_number, [&](const auto& x) {
      return x.first.first == chan_no
             && (client_msg_no.empty() || x.first.second == client_msg_no);
    });
  }

  result<message_seq> imported_seq(chan_t chan_no, message_id id) override {
    return by_id[{chan_no, id}];
  }

  void put_moved(chan_t chan_no, const moved_row& x) override {
    by_id[{chan_no, x.id}] = x.seq;
  }

  void drop_moved(chan_t chan_no, message_id id) override {
    by_id[{chan_no, id}] = 0;
  }

  result<byte_vector> expired_node(chan_t chan_no, std::uint32_t no) override {
    ++nodes_read;
    return nodes[{chan_no, no}];
  }

  void put_expired_node(chan_t chan_no, std::uint32_t no,
                        byte_vector x) override {
    nodes[{chan_no, no}] = std::move(x);
  }

  std::map<std::pair<chan_t, std::string>, std::map<std::string, stream_state>>
    by_number;
  std::map<std::pair<chan_t, message_id>, message_seq> by_id;
  std::map<std::pair<chan_t, std::uint32_t>, byte_vector> nodes;
  std::size_t nodes_read = 0;
};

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
class memory_tables final : public state,
                            public channel_tables,
                            public member_tables,
                            public user_tables {
public:
  memory_tables(const cut_row& mark, duplicate_window limits);

  /// Keeps a record where the log would: apply reads it there again.
  void keep(position pos, byte_vector record);

  channel_tables& channels() override {
    return *this;
  }

  member_tables& lists() override {
    return *this;
  }

  user_tables& users() override {
    return *this;
  }

  memory_revisions& revisions() override {
    return revisions_;
  }

  memory_removal& removal() override {
    return removal_;
  }

  memory_messages& messages() override {
    return messages_;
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

  result<bool> has(chan_t chan_no, command::list list,
                   std::string_view uid) override;
  void add(chan_t chan_no, command::list list, const std::string& uid,
           std::uint64_t since) override;
  void remove(chan_t chan_no, command::list list,
              const std::string& uid) override;
  void clear(chan_t chan_no, command::list list) override;
  result<std::vector<std::string>> list(chan_t chan_no,
                                        command::list which) override;
  result<std::vector<list_member>> members(chan_t chan_no, command::list which,
                                           std::string_view after,
                                           std::size_t limit) override;

  result<std::optional<user_row>> user(std::string_view uid) override;
  void put(const user_row& x) override;
  result<void> drop_user(const std::string& uid) override;
  result<std::optional<device_row>> device(std::string_view uid,
                                           std::uint8_t flag) override;
  void put(const device_row& x) override;
  result<std::optional<conversation_row>>
  conversation(std::string_view uid, const channel_key& channel) override;
  void put(const conversation_row& x) override;
  result<std::vector<conversation_row>>
  conversations(std::string_view uid, std::uint8_t kind,
                const channel_key& after, std::size_t limit) override;
  void drop_conversation(const std::string& uid,
                         const channel_key& channel) override;
  result<std::optional<std::string>> control(std::string_view name) override;
  void put_control(const std::string& name, const std::string& x) override;
  void drop_control(const std::string& name) override;

  /// What a position block would say of one seq.
  struct place {
    position pos = 0;
    std::uint16_t hint = 0;

    friend bool operator==(const place&, const place&) = default;
  };

  /// Places of a channel from seq 1 on; of the log for channel 0.
  const std::vector<place>& places(chan_t chan_no);

private:
  using list_key = std::pair<chan_t, command::list>;

  memory_messages messages_;
  memory_revisions revisions_;
  memory_removal removal_;
  std::deque<channel> channels_; // by number, from 1
  std::map<channel_key, chan_t, std::less<>> numbers_;
  std::map<chan_t, std::vector<place>> places_;
  std::map<std::pair<chan_t, std::string>, message_seq> senders_;
  std::map<position, byte_vector> records_;
  std::map<list_key, std::map<std::string, std::uint64_t, std::less<>>> lists_;
  std::map<std::string, user_row, std::less<>> users_;
  std::map<std::pair<std::string, std::uint8_t>, device_row> devices_;
  std::map<std::pair<std::string, channel_key>, conversation_row>
    conversations_;
  std::map<std::string, std::string, std::less<>> control_;
};

} // namespace jindou::storage
