#pragma once

#include "apps/move/v2/old_state.hpp"
#include "apps/move/worker.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

/// Reads the nodes of v2, the leaders of its slots and the logs of the slots.
namespace jindou::moving {

/// v2 assigns each user and each channel to a slot. Only the leader of that
/// slot is sure to have the current rows. A former replica keeps outdated ones,
/// and the lists of the cluster merge them.
struct old_cluster {
  /// Maps the id of each node to the URL of its HTTP API.
  std::map<std::uint64_t, std::string> nodes;
  /// The version of each node for which the list of nodes has one.
  std::map<std::uint64_t, std::string> versions;
  /// The id of the leader of each slot. A single node may not tell it.
  std::vector<std::uint64_t> leaders;

  /// Returns the node that leads the slot of a uid or of a channel id.
  std::uint64_t leader_of(std::string_view id) const;

  /// Returns "", which means the address in `--from`, for an unknown node.
  std::string url_of(std::uint64_t node) const;
};

/// Stops the run unless all nodes are online and healthy, because v2 silently
/// omits the data of a missing node and still responds with status 200.
old_cluster read_cluster(worker& by);

/// Reads one page of a list from v2. If that fails, it stops the run and
/// returns null.
json page_of(worker& by, const std::string& path, const std::string& node = {});

/// Takes the name and the content of a log entry. Calls never overlap.
using entry_fun = std::function<void(const std::string&, const json&)>;

/// Passes the entries after `positions` to `take`, and advances `positions`. If
/// `positions` is empty, it starts at the first entries.
/// Errors: a log cannot be read, has a gap, or is not the log of `positions`.
result<void, refusal> follow_logs(worker& by, const old_cluster& from,
                                  std::vector<log_position>& positions,
                                  const entry_fun& take);

} // namespace jindou::moving
