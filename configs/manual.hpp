#pragma once

#include "configs/options.hpp"

#include <string>
#include <string_view>

namespace jindou::configs {

/// Breaks `text` at spaces into lines of at most 80 columns, each of which
/// starts with `prefix`. A word that is too long gets a line of its own.
/// Shape: `text` is ASCII, and `prefix` is shorter than a line.
std::string wrapped(std::string_view prefix, std::string_view text);

/// Renders `configs/node.conf`: every option with meaning, unit, bounds and
/// default.
std::string manual();

/// Renders the values in force as a file that loads to the same values.
std::string dump(const options& x);

/// Renders what `--help` prints.
std::string help();

/// Renders what `--version` prints.
std::string version_text();

} // namespace jindou::configs
