#pragma once

#include "configs/src/options.hpp"

#include <functional>
#include <string>

/// Checks the files and addresses that the options name. A start and
/// `--check-config` share these checks, so that they agree. No check creates or
/// changes a file.
namespace jindou::app {

/// Finds the errors that another attempt to start would not fix: unusable
/// secret files, TLS files, ports and omitted options. It leaves the data
/// directory and missing addresses to the start, because they can appear later.
result<void, configs::config_error>
check_before_start(const configs::options& x);

/// Finds what a start by this user would reject, except for a port or a data
/// directory that is in use. `warn` receives what a start would only log.
result<void, configs::config_error>
preview_start(const configs::options& x,
              const std::function<void(const std::string&)>& warn);

} // namespace jindou::app
