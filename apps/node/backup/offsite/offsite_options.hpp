#pragma once

#include "messages/options.hpp"
#include "storage/backup/offsite/stores/offsite_access.hpp"

#include <string>
#include <string_view>

namespace jindou::app::offsite {

/// Returns the region in a host such as `s3.eu-west-1.amazonaws.com`, or "".
std::string region_in_host(std::string_view host);

/// Reads the key file and the variables of AWS. It makes no request.
/// Errors: the text begins with the name of an option and a colon.
storage::result<storage::offsite::offsite_access>
access_to(const std::string& address, const option_values& options);

} // namespace jindou::app::offsite
