#pragma once

#include "actors/pools/proposals.hpp"
#include "messages/catalog/command.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace jindou::test {

/// Records the proposals of the class under test. Request numbers start at 1.
struct proposal_log {
  std::vector<propose_ptr> all;
  actors::propose_fun send = [this](propose_ptr x) {
    all.push_back(std::move(x));
    return all.size();
  };

  /// Returns a response to the proposal `request`, as the applier would send
  /// it.
  applied_batch answer(std::uint64_t request, errc error = errc::none) const {
    applied_batch res;
    res.request = request;
    res.error = error;
    if (error == errc::none)
      res.results.resize(all.at(request - 1)->ends.size());
    return res;
  }

  /// Returns the `conversations_open` command of the proposal `request`, which
  /// must be its only command.
  command::conversations_open opening(std::uint64_t request) const {
    return std::get<command::conversations_open>(
      *command::decode(*all.at(request - 1)->block));
  }
};

/// Assigns a uid to a Raft group by its first letter.
inline group_id group_by_letter(std::string_view uid) {
  return static_cast<group_id>(uid.front());
}

} // namespace jindou::test
