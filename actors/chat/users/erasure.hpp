#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/chat/users/erasure_job.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// Starts the erasure of a user, for the manager API and the shell.
namespace jindou::actors {

struct erasure_request {
  std::string uid;
  /// A ban stays under a hash of the uid. From feature level 5 on, so do the
  /// user's removals from groups.
  bool keeps_ban = true;
  /// See `erasure_exceptions`.
  bool keeps_reports = false;
};

/// What an erasure needs to know of the node.
struct erasure_setting {
  /// `node_port::cluster_ms`.
  std::int64_t now_ms = 0;
  /// The command that revokes the user's JWTs, if JWT login is on.
  std::vector<command::any> revocation = {};
};

/// Returns the command that revokes the JWTs of a user from an earlier second.
command::any jwt_revocation_of(const node_port& node, const std::string& uid,
                               std::chrono::nanoseconds life_max);

/// Stores the job, deletes the user's tokens and closes the connections. A call
/// for a user whose job is still hiding joins that job. Returns true if it has
/// kept a ban.
/// Errors: `too_large` if too many jobs are running.
waiting<result<bool>> start_erasure(node_call& call, erasure_request request,
                                    erasure_setting node);

/// Asks for the values with `prefix` that the user's group stores of the
/// erasure.
fetch_named_values query_erasure_values(const node_call& call,
                                        std::string_view prefix,
                                        const std::string& uid);

/// Reads those values.
waiting<result<std::vector<named_value>>>
read_erasure_values(node_call& call, std::string_view prefix,
                    const std::string& uid);

/// Returns the newest unfinished job of a user.
waiting<result<std::optional<erasure_job>>> read_erasure_job(node_call& call,
                                                             std::string uid);

/// True if the readable groups of this node have `running_erasures_max` jobs or
/// more. It reads no further group when it knows that.
waiting<bool> has_many_erasures(node_call& call);

} // namespace jindou::actors
