#pragma once

#include "apps/node/start/banner/banner.hpp"
#include "messages/options.hpp"

#include <string>

namespace jindou::app {

/// Returns the part of the banner for `node.public-url`: what is on, where the
/// secrets and backups are, and the next steps. It is empty without that
/// option. It names the files of secrets, and never their content. Pure.
std::string public_banner(const option_values& x, const banner_facts& node);

} // namespace jindou::app
