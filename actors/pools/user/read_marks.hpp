#pragma once

#include "messages/catalog/command.hpp"
#include "messages/limits.hpp"
#include "messages/pools/session.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors {

/// Which commands a user has read, on the way to the store. One proposal is
/// under way at a time; what comes meanwhile goes with the next one. Clients
/// acknowledge in order: of what is read behind a gap the user is told once
/// more. Pure.
class read_marks {
public:
  void add(const read_mark& x) {
    auto [i, fresh] = waiting_.try_emplace(x.channel, run{x.seq, x.seq});
    auto& [first, last] = i->second;
    if (fresh)
      return;
    if (x.seq + 1 < first)
      i->second = {x.seq, x.seq};
    else if (x.seq <= last + 1)
      i->second = {std::min(first, x.seq), std::max(last, x.seq)};
  }

  /// Whether there is something to propose, and nothing under way.
  bool ready() const {
    return under_way_ == 0 && !waiting_.empty();
  }

  /// Takes what is to be proposed. Shape: `ready()`; `began` follows.
  std::vector<command::any> take(const std::string& uid) {
    std::vector<command::any> res;
    while (!waiting_.empty() && res.size() < limits::uids_per_command_max) {
      auto one = waiting_.extract(waiting_.begin());
      auto [first, last] = one.mapped();
      res.emplace_back(
        command::conversation_read{uid, std::move(one.key()), first, last});
    }
    return res;
  }

  void began(std::uint64_t request) {
    under_way_ = request;
  }

  /// Hears what became of a request; of those of others, too. One that failed
  /// is not made again: the user is told of the commands once more.
  void ended(std::uint64_t request) {
    if (under_way_ == request)
      under_way_ = 0;
  }

  bool empty() const {
    return under_way_ == 0 && waiting_.empty();
  }

private:
  /// First and last seq.
  using run = std::pair<message_seq, message_seq>;

  std::map<channel_key, run> waiting_;
  std::uint64_t under_way_ = 0;
};

} // namespace jindou::actors
