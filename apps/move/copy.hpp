#pragma once

#include "apps/move/old_tables.hpp"

/// The steps of one run of `jindou-move`, in the order in which they execute.
/// The tool keeps no state between runs. It asks the jindou node what is
/// already imported.
namespace jindou::moving {

/// Imports the messages that jindou does not have yet, with their streams.
/// Stops the run if jindou has messages that did not come from v2, because that
/// means that jindou is already in use.
void copy_messages(worker& by, const old_nodes& nodes,
                   const used_channels& used);

/// Imports all device tokens, and then the `ban` and `disband` flags of all
/// channel records.
void copy_tokens_and_records(worker& by, const old_tables& from);

/// Makes the subscriber, deny and allow lists of all channels and users in
/// jindou equal to those in v2. Also copies the system accounts.
void copy_lists(worker& by, const old_tables& from, const used_channels& used);

/// Overwrites the conversations in jindou with those of v2. This step comes
/// after `copy_lists`, because changing a subscriber list creates
/// conversations.
void copy_conversations(worker& by, old_tables& from,
                        const used_channels& used);

/// Checks v2 and jindou, runs all steps of the import, and checks v2 again.
void copy_all(const move_options& options, report& log);

} // namespace jindou::moving
