#pragma once

#include "tests/whole_cluster/defect.hpp"

#include <functional>
#include <set>
#include <string>

namespace jindou::whole {

/// What the services of all nodes share.
struct surroundings {
  /// The keys of the files in the bucket.
  std::set<std::string> bucket;
  /// Called when a node deletes a file that exists.
  std::function<void(const std::string& key)> on_deletion;
  /// While it is true, the bucket fails at times, and the services throw.
  bool has_failures = false;
  defect broken = defect::none;
};

} // namespace jindou::whole
