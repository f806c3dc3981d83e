#pragma once

#include "configs/src/input/sources.hpp"
#include "messages/dialects.hpp"

#include <filesystem>
#include <string>

namespace jindou::configs::wk {

/// The configuration file of WuKongIM that a start uses.
struct chosen_file {
  dialect rules = dialect::v2;
  std::string path;
  /// It is empty for a start with only variables.
  std::string text{};
};

/// Returns v2's default for `rootDir`.
std::filesystem::path usual_root(const environment& variables);

/// Decides whether the configuration is one of v2 or of v3, and reads its file.
/// Errors: the file cannot be read, or no flag names a file and there are signs
/// of both versions.
result<chosen_file, config_error> choose_file(const wukongim_flags& flags,
                                              const environment& variables);

} // namespace jindou::configs::wk
