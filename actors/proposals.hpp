#pragma once

#include "messages/log/command_parts.hpp"
#include "messages/raft/raft_host.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <span>
#include <vector>

namespace jindou::actors {

/// Hands a proposal to its group; returns the request that `applied_batch` will
/// name.
using propose_fun = std::function<std::uint64_t(propose_ptr)>;

/// Encodes `commands` from the first on, until the block has `bytes_enough`.
/// Errors: `errc::too_large`.
result<propose_ptr> proposal_of(group_id group,
                                std::span<const command::any> commands,
                                std::size_t bytes_enough = SIZE_MAX);

/// Commands that go to one group as one proposal.
struct group_commands {
  group_id group = 0;
  command::sequence commands;
};

/// Proposals for many users, of which few are in flight at once: each looks up
/// as many rows as a command may name users, while all else that is to be
/// applied waits. Pure.
class proposal_window {
public:
  static constexpr std::size_t in_flight_max = 8;

  void add(group_commands x) {
    left_.push_back(std::move(x));
  }

  /// Proposes until the window is full. False: one was too large and left out.
  bool fill(const propose_fun& send);

  bool awaits(std::uint64_t request) const {
    return in_flight_.contains(request);
  }

  /// Gives back what has been answered. Shape: `awaits(request)`.
  group_commands take(std::uint64_t request) {
    return std::move(in_flight_.extract(request).mapped());
  }

  bool empty() const {
    return left_.empty() && in_flight_.empty();
  }

private:
  std::vector<group_commands> left_;
  std::map<std::uint64_t, group_commands> in_flight_;
};

} // namespace jindou::actors
