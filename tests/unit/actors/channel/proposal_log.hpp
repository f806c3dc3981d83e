#pragma once

#include "actors/proposals.hpp"
#include "messages/log/command.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace jindou::test {

/// Writes down what a pure class proposes; requests count from 1.
struct proposal_log {
  std::vector<propose_ptr> all;
  actors::propose_fun send = [this](propose_ptr x) {
    all.push_back(std::move(x));
    return all.size();
  };

  /// What the log would answer.
  applied_batch answer(std::uint64_t request, errc error = errc::none) const {
    applied_batch res;
    res.request = request;
    res.error = error;
    if (error == errc::none)
      res.results.resize(all.at(request - 1)->ends.size());
    return res;
  }

  /// The one command of a proposal that opens conversations.
  command::conversations_open opening(std::uint64_t request) const {
    return std::get<command::conversations_open>(
      *command::decode(*all.at(request - 1)->block));
  }
};

/// Gives each first letter a group of its own.
inline group_id group_by_letter(std::string_view uid) {
  return static_cast<group_id>(uid.front());
}

} // namespace jindou::test
