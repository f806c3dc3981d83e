#pragma once

#include "configs/options.hpp"

#include <string>
#include <vector>

namespace jindou::configs {

/// The rooms that log, and so the names of the loggers.
const std::vector<std::string>& log_rooms();

/// Makes one logger per room; `node` is also the default one. All write to
/// standard error, with levels that the journal of systemd understands if it is
/// there, and to a rotating file if one is named.
/// Errors: the file cannot be written.
result<void, config_error> start_logging(const log_options& x,
                                         const log_level_options& levels);

/// Gives the loggers other levels; everything else stays.
void change_levels(const log_options& x, const log_level_options& levels);

/// Goes on in the file that now has the name of the log, which is made if
/// somebody has moved it away.
/// Errors: the file cannot be written; the log goes on in the one that is open.
result<void, config_error> reopen_log(const log_options& x);

/// Writes what is buffered and forgets the loggers.
void stop_logging();

} // namespace jindou::configs
