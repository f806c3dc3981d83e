#pragma once

#include "actors/node_api/node_call.hpp"

#include <cstddef>
#include <string>

/// Revokes the files of a user who is being erased. `prefix` is the
/// `files_prefix_of` that user.
namespace jindou::actors {

struct revoked_files {
  /// True if any hold has the prefix.
  bool has_holds = false;
  std::size_t changed_holds = 0;
};

/// Revokes all holds with the prefix.
waiting<result<revoked_files>> revoke_files_of_user(node_call& call,
                                                    std::string prefix);

/// Revokes the holds that running forwards and reports have added since. It
/// leaves the files of a new user with the same uid alone.
/// Shape: the last revocation has ended `hold_write_time` ago.
waiting<result<revoked_files>> revoke_late_copies(node_call& call,
                                                  std::string prefix);

/// Counts the files that wait for their deletion, as far as this node has
/// applied the logs. With `is_hiding`, it also counts those that are not
/// revoked yet.
waiting<result<std::size_t>>
count_pending_files(const node_call& call, std::string prefix, bool is_hiding);

} // namespace jindou::actors
