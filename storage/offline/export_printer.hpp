#pragma once

#include "storage/offline/store_export.hpp"

#include <cstddef>
#include <cstdint>
#include <future>
#include <vector>

namespace jindou::app {

/// Prints messages as JSON lines to standard output. Printing is half of the
/// work of an export, so a second thread prints one batch while the caller
/// reads the next.
class export_printer {
public:
  /// Adds a message to the current batch.
  /// Errors: a failure to write an earlier batch.
  storage::result<void> print(const storage::exported_message& x);

  /// Prints the last batch, and blocks until all messages are written.
  storage::result<void> finish();

private:
  struct batch {
    struct item {
      message_seq seq = 0;
      std::size_t id_bytes = 0;
      std::size_t record_bytes = 0;
    };

    std::vector<item> items;
    /// The channel id and then the record of each item, in the order of
    /// `items`.
    byte_vector bytes;
  };

  static storage::result<void> write(const batch& all);

  storage::result<void> hand_over();

  batch filling_;
  batch printing_;
  std::future<storage::result<void>> printed_;
};

} // namespace jindou::app
