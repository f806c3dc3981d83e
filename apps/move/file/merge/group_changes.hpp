#pragma once

#include "apps/move/file/merge/profile_writer.hpp"

namespace jindou::moving {

/// Returns the requests that give a group the members, the roles, the bans and
/// the visibility of the file. It marks those who are members afterwards.
node_requests changes_of_group(import_run& run, const chat_plan& chat,
                               const listed_members& members,
                               const channel_on_node& found);

} // namespace jindou::moving
