#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/log/command_parts.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

namespace jindou::actors::http {

/// Records for the group that keeps one channel or user; see `propose`.
struct keyed_records {
  std::uint64_t key_hash = 0;
  byte_vector block;
  std::vector<std::uint32_t> ends;
};

/// Encodes commands into proposals, each within one round of a log. Pure.
class proposal_list {
public:
  /// Units: `time` in ms since 1970, to be shown; 0: that of the proposal.
  void add(const channel_key& channel, const command::any& x,
           std::uint64_t time = 0);
  void add(std::string_view uid, const command::any& x);

  void add_by_hash(std::uint64_t key_hash, const command::any& x) {
    append(key_hash, x, 0);
  }

  /// `too_large` if a command was.
  errc error() const {
    return error_;
  }

  /// Takes as many proposals as may be under way at once; at the end none.
  std::vector<keyed_records> take_wave();

private:
  void append(std::uint64_t key_hash, const command::any& x,
              std::uint64_t time);

  std::vector<keyed_records> all_;
  std::size_t taken_ = 0;
  errc error_ = errc::none;
};

} // namespace jindou::actors::http
