#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/chat/groups/tables/erased_group_row.hpp"
#include "messages/chat/users/erasure_job.hpp"

#include <cstddef>
#include <optional>
#include <string>

/// Starts the erasure of a group, for the manager API and the shell.
namespace jindou::actors {

/// Hides the group's data and stores the job. A call for a group whose job is
/// still hiding joins that job. It calls `node_call::note_change`.
/// Errors: `too_large` if too many jobs are running.
waiting<result<void>> start_group_erasure(node_call& call, std::string id);

struct group_erasure_status {
  /// Its generation is 0 if the group was never erased.
  keyed::erased_group_row last;
  /// The job of that generation, until it is done.
  std::optional<erasure_job> job = {};
};

waiting<result<group_erasure_status>> read_group_erasure(node_call& call,
                                                         std::string id);

/// Counts the revoked files of an erased group that wait for their deletion. It
/// reads only the head of the sweeper's queue, and returns at least 1 while
/// that is longer.
waiting<result<std::size_t>> count_files_of_erased(node_call& call,
                                                   std::string id);

} // namespace jindou::actors
