#pragma once

#include "storage/state/overlays/overlay.hpp"
#include "storage/state/state_tables.hpp"
#include "storage/state_change.hpp"

#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::storage {

/// Gives access to the message data that one replica stores outside the log:
/// streamed content, ids of imported messages and which messages have expired.
/// It combines the tables on disk with the changes that are not durable yet.
class message_overlay final : public message_tables {
public:
  message_overlay(state_tables& tables, rep_t rep)
      : tables_(tables), rep_(rep) {
    // nop
  }

  result<std::vector<stream_state>>
  streams(chan_t chan_no, const std::string& client_msg_no) override;
  void put_stream(chan_t chan_no, const stream_row& x) override;
  void drop_streams(chan_t chan_no, const std::string& client_msg_no) override;
  result<message_seq> imported_seq(chan_t chan_no, message_id id) override;
  void put_moved(chan_t chan_no, const moved_row& x) override;
  void drop_moved(chan_t chan_no, message_id id) override;
  result<byte_vector> expired_node(chan_t chan_no, std::uint32_t no) override;
  void put_expired_node(chan_t chan_no, std::uint32_t no,
                        byte_vector x) override;

  void seal(state_change& to);
  void done();

  /// Returns the number of rows changed since the last state checkpoint.
  std::size_t open() const {
    return streams_.open() + dropped_.open() + imported_.open()
           + expired_.open();
  }

private:
  /// Identifies one stream of a streamed message by the channel's internal
  /// number, the message's `client_msg_no` and the event key.
  using stream_key = std::tuple<chan_t, std::string, std::string>;

  state_tables& tables_;
  rep_t rep_;
  overlay<stream_key, stream_row> streams_;
  /// The deleted streams, by channel number and `client_msg_no` (empty for the
  /// whole channel). A deletion hides rows of the table, but not the newer rows
  /// in `streams_`.
  overlay<std::pair<chan_t, std::string>, bool> dropped_;
  overlay<std::pair<chan_t, message_id>, moved_row> imported_;
  overlay<std::int64_t, byte_vector> expired_;
};

} // namespace jindou::storage
