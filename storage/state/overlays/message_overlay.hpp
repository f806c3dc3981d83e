#pragma once

#include "storage/state/overlays/overlay.hpp"
#include "storage/state/state_tables.hpp"
#include "storage/state_change.hpp"

#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::storage {

/// What single messages of one replica have beside their records: the tables
/// and what is newer.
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
  result<message_seq> moved_seq(chan_t chan_no, message_id id) override;
  void put_moved(chan_t chan_no, const moved_row& x) override;
  void drop_moved(chan_t chan_no, message_id id) override;
  result<byte_vector> expired_node(chan_t chan_no, std::uint32_t no) override;
  void put_expired_node(chan_t chan_no, std::uint32_t no,
                        byte_vector x) override;

  void seal(state_change& to);
  void done();

  /// Rows changed since the last cut.
  std::size_t open() const {
    return streams_.open() + dropped_.open() + moved_.open() + expired_.open();
  }

private:
  /// Channel, client message number, key.
  using stream_key = std::tuple<chan_t, std::string, std::string>;

  state_tables& tables_;
  rep_t rep_;
  overlay<stream_key, stream_row> streams_;
  /// Overrules the table, but not `streams_`.
  overlay<std::pair<chan_t, std::string>, bool> dropped_;
  overlay<std::pair<chan_t, message_id>, moved_row> moved_;
  overlay<std::int64_t, byte_vector> expired_;
};

} // namespace jindou::storage
