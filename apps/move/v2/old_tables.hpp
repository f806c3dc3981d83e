#pragma once

#include "apps/move/v2/old_cluster.hpp"

#include <functional>
#include <string>

/// Reads tables of v2 as a whole. The run stops if one cannot be read
/// completely.
namespace jindou::moving {

/// Lists all channels that were ever used, with their last sequence numbers.
/// If `to` has log positions, it must have the channels that those logs name.
void list_used_channels(worker& by, const old_cluster& from, old_state& to);

/// Reads the last sequence numbers of the channels in `to.used`. This is many
/// times faster than `list_used_channels`, but it finds no new channel.
void refresh_last_seqs(worker& by, const old_cluster& from, old_state& to);

/// Reads the users, their devices and the listed channel records. Returns false
/// if the oldest device was not yet in `to`.
bool read_tables(worker& by, const old_cluster& from, old_state& to);

/// Reads the stored conversations of all users for whom `wanted` is true.
void read_conversation_table(
  worker& by, const old_cluster& from, old_state& to,
  const std::function<bool(const std::string&)>& wanted);

/// These two take one row of /cluster/channels and of /cluster/conversations.
void take_record(const json& row, old_channel& to);
void take_conversation(const json& row, old_user& to);

} // namespace jindou::moving
