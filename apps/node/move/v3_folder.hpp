#pragma once

#include "configs/src/options.hpp"

#include <string>

/// Keeps a node out of the data folder of a real WuKongIM v3, whose data jindou
/// can neither read nor move.
namespace jindou::app {

/// Returns why no store may be created in `node.data-dir`, or "" if it may.
std::string rejection_for_v3_data(const configs::options& x);

/// Returns a warning if the node lacks data of v3 that the operator may expect
/// in it, or "".
std::string warning_for_v3_data(const configs::options& x);

} // namespace jindou::app
