#pragma once

#include "configs/src/options.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The arguments that ask for something else than to serve, and the flags that
/// belong to them. A `name` has no leading dashes.
namespace jindou::configs {

/// These return where the value of an argument goes, or null if `name` is of
/// another kind. A text is required, a source is optional, and a switch has no
/// value.
std::string* text_of_verb(maintenance_options& x, std::string_view name);
std::optional<std::string>* source_of_verb(maintenance_options& x,
                                           std::string_view name);
bool* switch_of_verb(maintenance_options& x, std::string_view name);

/// Returns the commands in `x`, with their dashes.
std::vector<std::string> verbs_of(const maintenance_options& x);

/// Returns why these arguments cannot be used together, or "".
std::string misfit_of_verbs(const maintenance_options& x);

} // namespace jindou::configs
