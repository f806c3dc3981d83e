#pragma once

#include <string_view>

namespace jindou::storage {

/// The *deletion mark* of a group is the index of its last log entry that has
/// edited, deleted or dropped data, or that is a retry of such data. The log up
/// to this entry must be trimmed soon. The table `control` holds the mark under
/// this name, as a decimal number.
constexpr std::string_view deletion_mark_name = "deletion mark";

} // namespace jindou::storage
