#pragma once

#include "messages/options.hpp"
#include "messages/peers/member_profile.hpp"

#include <vector>

namespace jindou::configs {

/// Returns the options that must have the same value on all members of a
/// cluster. No part of the result depends on a secret, so the node can send it
/// to its peers and log it.
std::vector<member_profile::option>
cluster_wide_options(const option_values& x);

} // namespace jindou::configs
