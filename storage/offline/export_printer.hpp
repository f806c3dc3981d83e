#pragma once

#include "storage/offline/store_export.hpp"

#include <cstddef>
#include <cstdint>
#include <future>
#include <vector>

namespace jindou::storage {

/// Prints messages as JSON lines to standard output. Printing is half of the
/// work of an export, so a second thread prints one batch while the caller
/// reads the next.
class export_printer {
public:
  /// Adds a message to the current batch.
  /// Errors: a failure to write an earlier batch.
  result<void> print(const exported_row& x);

  /// Prints the last batch, and blocks until all messages are written.
  result<void> finish();

private:
  struct batch {
    struct item {
      message_seq seq = 0;
      std::size_t id_bytes = 0;
      std::size_t record_bytes = 0;
      std::uint32_t version = 0;
      std::uint64_t updated = 0;
    };

    std::vector<item> items;
    /// The channel id and then the record of each item, in the order of
    /// `items`.
    byte_vector bytes;
  };

  static result<void> write(const batch& all);

  result<void> hand_over();

  batch filling_;
  batch printing_;
  std::future<result<void>> printed_;
};

} // namespace jindou::storage
