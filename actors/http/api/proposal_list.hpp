#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/log/command_parts.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

namespace jindou::actors::http {

/// The encoded records of one proposal. `key_hash` selects the Raft group that
/// stores the channel or user. See `node_functions::propose`.
struct keyed_records {
  std::uint64_t key_hash = 0;
  byte_vector block;
  std::vector<std::uint32_t> ends;
};

/// Encodes commands and groups them into proposals. A proposal is closed when
/// it reaches the size limit of one log batch. Pure.
class proposal_list {
public:
  /// Adds a command for the Raft group that stores `channel`.
  /// Units: `time` is the timestamp of the record in milliseconds since 1970. 0
  /// means the time of the proposal.
  void add(const channel_key& channel, const command::any& x,
           std::uint64_t time = 0);
  void add(std::string_view uid, const command::any& x);

  void add_by_hash(std::uint64_t key_hash, const command::any& x) {
    append(key_hash, x, 0);
  }

  /// Returns `too_large` if one of the added commands was too large to encode.
  errc error() const {
    return error_;
  }

  /// Returns the number of proposals.
  std::size_t size() const {
    return all_.size();
  }

  /// Returns the key hash of each proposal.
  std::vector<std::uint64_t> keys() const;

  /// Removes and returns the next wave: the proposals that may be in flight at
  /// the same time. Returns an empty vector when none are left.
  std::vector<keyed_records> take_wave();

private:
  void append(std::uint64_t key_hash, const command::any& x,
              std::uint64_t time);

  std::vector<keyed_records> all_;
  std::size_t taken_ = 0;
  errc error_ = errc::none;
};

} // namespace jindou::actors::http
