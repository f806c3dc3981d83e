#pragma once

#include "configs/options.hpp"

#include <string>
#include <vector>

/// Words for operators about options that do not fit the machine. Pure.
namespace jindou::app {

/// Adds to the reason of a failed start which option is behind it and what to
/// do.
/// Shape: `key` is empty and the text the same if no option is.
configs::config_error explained(const std::string& why,
                                const configs::options& x);

/// What may be meant but mostly is not, like an API that is open to all. One
/// sentence each, which names the option.
std::vector<std::string> doubts(const configs::options& x);

} // namespace jindou::app
