#pragma once

#include "storage/plain_file.hpp"

#include <string>
#include <thread>

namespace jindou::app {

/// Brings a file into the kernel's cache from its begin on, as much of it as
/// half of the memory holds. SQLite reads single pages in the order of its
/// trees, at a fraction of what a disk gives to long reads.
/// Shape: it outlives the connections to that file, whose locks its end drops.
class read_ahead {
public:
  /// Errors are left to those who need the bytes.
  explicit read_ahead(const std::string& path);

private:
  storage::result<storage::plain_file> file_;
  std::jthread thread_;
};

} // namespace jindou::app
