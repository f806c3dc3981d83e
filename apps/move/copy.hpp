#pragma once

#include "apps/move/v2/old_cluster.hpp"

/// The steps of one run of `jindou-move`, in the order in which they execute.
/// Each step reads what jindou has, writes the differences, and reads again to
/// check them. It never relies on what an earlier run has written.
namespace jindou::moving {

/// Imports the messages that jindou does not have yet, with their streams.
/// Stops the run if jindou has messages that did not come from v2, because that
/// means that jindou is already in use.
void copy_messages(worker& by, const old_cluster& from, old_state& state);

/// Makes the flags and the subscriber, deny and allow lists of all channels in
/// jindou equal to those in v2. Also copies the system accounts.
void copy_channels(worker& by, const old_state& state);

/// Makes the tokens and conversations of all users in jindou equal to those in
/// v2. This step comes after `copy_channels`, because changing a list creates
/// and removes conversations.
void copy_users(worker& by, old_state& state);

/// Checks v2 and jindou, runs all steps of the import, and checks v2 again.
void copy_all(const move_options& options, report& log);

/// Reads the state of `rows` from jindou with POST /import/state. `part` is
/// "users", "channels" or "histories". Returns one element per row, which is
/// null if the report has got a fault instead.
json read_back(worker& by, const char* part, json rows);

} // namespace jindou::moving
