#pragma once

#include "configs/src/options.hpp"

#include <string>
#include <vector>

namespace jindou::configs {

/// The rooms that log, and so the names of the loggers.
const std::vector<std::string>& log_rooms();

/// Makes one logger per room; `node` is also the default one. All write to
/// standard error, with levels that the journal of systemd understands if it is
/// there, and to a rotating file if one is named.
/// Errors: the file cannot be written.
result<void, config_error>
start_logging(const option_sections::log& x,
              const option_sections::log_levels& levels);

/// Gives the loggers other levels; everything else stays.
void change_levels(const option_sections::log& x,
                   const option_sections::log_levels& levels);

/// Goes on in the file that now has the name of the log, which is made if
/// somebody has moved it away.
/// Errors: the file cannot be written; the log goes on in the one that is open.
result<void, config_error> reopen_log(const option_sections::log& x);

/// Writes what is buffered and forgets the loggers.
void stop_logging();

} // namespace jindou::configs
