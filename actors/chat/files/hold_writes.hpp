#pragma once

#include "actors/chat/files/hold_reads.hpp"
#include "messages/chat/files/file_commands.hpp"

#include <chrono>
#include <cstddef>
#include <string>
#include <vector>

/// Makes and revokes the holds of files.
namespace jindou::actors {

/// A hold that is copied from another one enters its log at most this long
/// after the read of that other hold began. The sweeper relies on that.
constexpr std::chrono::seconds hold_write_time{5};

/// Gives a file to another holder, if one of `sources` is live.
struct hold_copy {
  std::vector<hold_place> sources;
  keyed::hold_id target;
  /// See `command::hold_put`.
  std::string added_by = {};
  bool is_tracked = true;
};

/// Makes the copies in the Raft group of `owner`. Returns for each one `none`,
/// `not_found` without a live source, or `not_allowed` if its target is
/// revoked.
waiting<result<std::vector<errc>>>
copy_holds(const node_call& call, data_owner owner, std::vector<hold_copy> all);

/// Revokes `holds`. `how` has the other members of the command. Returns the
/// number of holds that it has changed.
waiting<result<std::size_t>> revoke_holds(node_call& call,
                                          std::vector<file_hold> holds,
                                          command::holds_revoke how = {});

/// Commits an entry in each Raft group. An entry that was in a log before is
/// then applied or lost, also if no barrier would have waited for it.
waiting<result<void>> settle_logs(node_call& call);

} // namespace jindou::actors
