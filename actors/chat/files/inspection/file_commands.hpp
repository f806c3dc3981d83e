#pragma once

#include "actors/inspection/shell_call.hpp"

#include <string>

namespace jindou::actors::inspection {

/// Adds `file` and `files`.
void add_file_commands(registry& to, const node_parts& of);

/// Runs `files erase UID`.
waiting<table> erase_unheld_files(shell_call& call);

/// Appends what a user has uploaded today, and the daily limits. It adds
/// nothing if files are off.
waiting<table> with_upload_facts(shell_call& call, table x, std::string uid);

/// Runs `user UID uploads`.
waiting<table> list_rejected_uploads(shell_call& call, std::string uid);

} // namespace jindou::actors::inspection
