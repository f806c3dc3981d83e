#pragma once

#include "configs/src/options.hpp"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::configs {

/// What a file set, and everything that is wrong with it.
struct load_report {
  /// Line of each key that was set.
  std::map<std::string, int> lines;
  /// At most `errors_max`; empty if the file is good.
  std::vector<config_error> errors;
};

constexpr std::size_t errors_max = 20;

/// Reads the text of a file into `target`. Unlike CAF it refuses unknown keys
/// and sections, values of a wrong type or outside their bounds, and keys that
/// are set twice.
load_report strict_load(std::string_view text, const std::string& file,
                        options& target);

/// Returns the bytes of a file, one more than a configuration may have at most.
result<std::string, config_error> read_file(const std::string& name);

/// The same for a file that may have `bytes_max` bytes.
result<std::string, config_error> read_file(const std::string& name,
                                            std::size_t bytes_max);

/// Reads the file at `path` into `target`.
load_report strict_load_file(const std::string& path, options& target);

} // namespace jindou::configs
