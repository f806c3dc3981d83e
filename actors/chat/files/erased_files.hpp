#pragma once

#include "actors/node_api/node_call.hpp"

#include <cstddef>
#include <cstdint>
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

struct pending_files {
  /// The files that wait for their deletion.
  std::size_t count = 0;
  /// When the sweeper deletes the last of the deleted files again, or 0. Until
  /// then, an address that was signed earlier can bring one back to a bucket.
  /// Units: ms since 1970.
  std::uint64_t recheck_ms = 0;
};

/// Reads the holds as far as this node has applied the logs. With `is_hiding`,
/// it also counts the files that are not revoked yet.
waiting<result<pending_files>>
count_pending_files(const node_call& call, std::string prefix, bool is_hiding);

} // namespace jindou::actors
