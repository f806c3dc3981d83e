#pragma once

#include "storage/offline/store_export.hpp"

#include <cstddef>
#include <cstdint>
#include <future>
#include <vector>

namespace jindou::app {

/// Prints messages as JSON lines on standard output. That is half of the work
/// of an export, so another thread prints one batch while the next is read.
class export_printer {
public:
  /// Errors: those of writing earlier messages.
  storage::result<void> print(const storage::exported_message& x);

  /// Returns when all are written.
  storage::result<void> finish();

private:
  struct batch {
    struct item {
      message_seq seq = 0;
      std::size_t id_bytes = 0;
      std::size_t record_bytes = 0;
    };

    std::vector<item> items;
    /// Channel id and record of each.
    byte_vector bytes;
  };

  static storage::result<void> write(const batch& all);

  storage::result<void> hand_over();

  batch filling_;
  batch printing_;
  std::future<storage::result<void>> printed_;
};

} // namespace jindou::app
