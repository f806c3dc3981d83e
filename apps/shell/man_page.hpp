#pragma once

#include <CLI/App.hpp>

#include <string>
#include <string_view>

namespace jindou::shell {

/// Returns the man page in troff format. It is generated from the same
/// descriptions as `--help`.
std::string man_page(const CLI::App& app, std::string_view notes);

} // namespace jindou::shell
