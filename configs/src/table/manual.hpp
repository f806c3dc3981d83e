#pragma once

#include "configs/src/table/configuration.hpp"

#include <map>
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

/// Renders the values as a file, each with its origin in a comment. The file
/// loads to the same values, except that a line with a secret is a comment.
std::string dump(const options& values,
                 const std::map<std::string, origin>& origins = {});

/// Renders what `--help` prints.
std::string help();

/// Renders what `--version` prints.
std::string version_text();

} // namespace jindou::configs
