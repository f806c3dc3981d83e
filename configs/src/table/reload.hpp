#pragma once

#include "configs/src/options.hpp"

#include <string>
#include <vector>

namespace jindou::configs {

/// An option whose value in the file is another one than the running one.
struct changed_option {
  std::string name;
  /// As a file writes them.
  std::string before;
  std::string after;
  /// Taken over at once; else by the next start.
  bool live = false;
};

/// Says what a file read again changes.
std::vector<changed_option> changes(const option_values& running,
                                    const option_values& fresh);

/// Returns the running values with those of `fresh` that may change while a
/// node runs.
option_values taken_over(const option_values& running,
                         const option_values& fresh);

} // namespace jindou::configs
