#pragma once

#include "apps/move/worker.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <utility>

/// What v2 lists. A list that cannot be read to its end stops the run.
namespace jindou::moving {

/// URLs of the nodes of v2, by their ids.
using old_nodes = std::map<std::uint64_t, std::string>;

/// A channel that has been written to.
struct used_channel {
  message_seq last_seq = 0;
  /// Other nodes answer from their own copies, and may lack messages.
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
  /// False: v2 has lost it, or has not made it yet.
  bool listed = false;
};
using old_conversations = std::map<channel_key, old_conversation>;

/// All but messages and lists.
struct old_tables {
  /// By uid and device flag.
  std::map<std::pair<std::string, std::uint64_t>, old_device> devices;
  std::map<channel_key, old_record> records;
  /// Everybody who is named anywhere: without `tokenAuthOn` many have no
  /// record.
  std::map<std::string, old_conversations> users;
};

/// Stops the run unless all are well: v2 leaves out what a missing node keeps,
/// and answers 200.
old_nodes read_nodes(worker& by);

used_channels read_used_channels(worker& by, const old_nodes& nodes);

old_tables read_tables(worker& by, const used_channels& used);

} // namespace jindou::moving
