#pragma once

#include "apps/move/file/merge/import_run.hpp"

#include <nlohmann/json.hpp>

#include <vector>

/// What the steps for users and for groups share.
namespace jindou::moving {

/// A user or a group on the node.
struct channel_on_node {
  /// Its elements of /channel/get and of /import/state.
  json profile;
  json lists;
  /// Its last sequence number.
  message_seq last_seq = 0;
};

/// Shape: at most `read_together_max` channels.
std::vector<channel_on_node> read_channels(import_run& run,
                                           std::span<const channel_key> all);

struct profile_wish {
  fact_owner owner;
  channel_key channel;
  const json& on_node;
  std::string name;
  std::string logo;
  /// Otherwise an empty value says nothing, because a file can omit it.
  bool is_deleted = false;
};

/// Writes the names and the pictures.
void write_profiles(import_run& run, std::span<const profile_wish> all);

/// Names a user or a chat that `may_change` forbids to change.
void note_unrecorded(import_run& run, const fact_owner& x);

} // namespace jindou::moving
