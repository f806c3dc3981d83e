#pragma once

#include "storage/backup/restore/restore.hpp"
#include "storage/backup/restore/sources/span_choice.hpp"

#include <string>

/// The lines that a restore with a log prints. Each text is empty, or ends with
/// a line break. Pure.
namespace jindou::storage {

/// Says which moment was reached, and what was applied and compared for it.
std::string reached_text(const chosen_moment& x, const restored_store& done);

/// Says why the reached moment is earlier than the wanted one.
std::string shortfall_text(const chosen_moment& x, const wanted_moment& wanted);

/// Lists the erasures and bans that the restore has undone.
std::string undone_text(const chosen_moment& x,
                        const backup_log::replay_report& done);

} // namespace jindou::storage
