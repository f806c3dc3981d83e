#pragma once

#include "configs/src/options.hpp"

#include <string>
#include <vector>

/// Builds advice for operators about options that do not work on this machine
/// or are risky. Pure.
namespace jindou::app {

/// Extends the start error `why` with the option that caused it and with advice
/// on how to fix it.
/// Shape: if no option caused the error, `key` is empty and `text` equals
/// `why`.
configs::config_error explained(const std::string& why,
                                const configs::options& x);

/// Returns a warning for each setting that is valid but is probably a mistake,
/// such as an HTTP API without a token on a public address. Each warning names
/// the option.
std::vector<std::string> option_warnings(const configs::options& x);

} // namespace jindou::app
