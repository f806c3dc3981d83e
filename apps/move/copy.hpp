#pragma once

#include "apps/move/old_tables.hpp"

/// The steps of a run, in their order. None keeps anything between two runs:
/// the node says what it has.
namespace jindou::moving {

/// Takes the messages that the node lacks, with their streams. Stops the run if
/// the node has messages of its own: then it is in use.
void copy_messages(worker& by, const old_nodes& nodes,
                   const used_channels& used);

/// Sets all tokens, then the flags of all channel records.
void copy_tokens_and_records(worker& by, const old_tables& from);

/// Makes the lists of all channels and persons, and the system accounts, equal.
void copy_lists(worker& by, const old_tables& from, const used_channels& used);

/// Overwrites conversations; changes of lists have opened some.
void copy_conversations(worker& by, old_tables& from,
                        const used_channels& used);

/// All of them, between the checks of both sides.
void copy_all(const move_options& options, report& log);

} // namespace jindou::moving
