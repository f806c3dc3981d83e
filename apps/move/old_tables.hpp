#pragma once

#include "apps/move/worker.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <utility>

/// Reads the lists of nodes, channels, users, devices and conversations from
/// v2. The run stops if a list cannot be read completely.
namespace jindou::moving {

/// Maps the id of each node of v2 to the URL of its HTTP API.
using old_nodes = std::map<std::uint64_t, std::string>;

/// A channel of v2 that has at least one message.
struct used_channel {
  message_seq last_seq = 0;
  /// The id of the v2 node that leads the channel. Messages must be read from
  /// this node, because other nodes use their own copies, which can lack
  /// messages.
  std::uint64_t leader = 0;
};
using used_channels = std::map<channel_key, used_channel>;

struct old_device {
  std::string token;
  std::uint64_t level = 0;
};

struct old_record {
  std::uint64_t ban = 0;
  std::uint64_t disband = 0;
};

struct old_conversation {
  message_seq read_to = 0;
  message_seq deleted_at = 0;
  /// True if v2 lists this conversation. False if v2 has lost it or has not
  /// created it yet.
  bool listed = false;
};
using old_conversations = std::map<channel_key, old_conversation>;

/// All data that is read from v2, except messages and uid lists.
struct old_tables {
  /// The devices, keyed by uid and device flag.
  std::map<std::pair<std::string, std::uint64_t>, old_device> devices;
  std::map<channel_key, old_record> records;
  /// The conversations of every user that appears anywhere in v2. The user list
  /// alone is not enough, because many users have no record if `tokenAuthOn` is
  /// off.
  std::map<std::string, old_conversations> users;
};

/// Returns the nodes of v2. Stops the run unless all of them are online and
/// healthy, because v2 silently omits the data of a missing node and still
/// responds with status 200.
old_nodes read_nodes(worker& by);

used_channels read_used_channels(worker& by, const old_nodes& nodes);

old_tables read_tables(worker& by, const used_channels& used);

} // namespace jindou::moving
