#pragma once

#include "configs/config_error.hpp"

#include <string>
#include <string_view>

namespace jindou::configs {

/// Returns what editors make of a text as UTF-8 with LF behind its lines: marks
/// of the encoding, UTF-16, CR LF, CR alone and a closing Ctrl-Z are gone.
/// Errors: control characters and lines that are too long, with their line.
result<std::string, config_error> plain_lines(std::string_view text);

} // namespace jindou::configs
