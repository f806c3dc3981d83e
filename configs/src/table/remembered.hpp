#pragma once

#include "configs/src/table/configuration.hpp"

#include <string>
#include <vector>

/// The options that a node remembers from its last start. A start that forgets
/// one of them would lose waiting webhooks, end the off-site copy or open the
/// service. Pure.
namespace jindou::configs {

/// Returns the names of the remembered options that are on.
std::vector<std::string> options_in_use(const option_values& x);

/// Returns the names of those that are off only because nobody has set them.
/// It is empty under the rules of v2.
std::vector<std::string> omitted_options(const configuration& x);

/// Returns why a start with `omitted` must not follow a start with `last`, or
/// "". After a restore, only the rules for users count, so that a rehearsal
/// needs no webhook and no off-site copy.
std::string omission_error(const std::vector<std::string>& omitted,
                           const std::vector<std::string>& last,
                           bool is_restored);

} // namespace jindou::configs
