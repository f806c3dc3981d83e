#pragma once

#include "storage/backup/offsite/age/age_key.hpp"
#include "storage/backup/offsite/stores/object_store.hpp"
#include "storage/backup/offsite/stores/store_watch.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace jindou::storage::offsite {

/// All that opens an off-site copy.
struct offsite_access {
  age_key key;
  /// Empty for a bucket.
  std::string folder = {};
  std::uint64_t free_bytes_min = 0;
  /// Empty for a folder. The connection to a bucket belongs to `apps/node`.
  std::function<std::unique_ptr<object_store>(const offsite_access&,
                                              cancel_check)>
    open_bucket = {};
  /// A request to a bucket is repeated for this long. Nobody repeats a command.
  std::chrono::seconds patience{120};
  /// The data directory of the node that writes the copy. Empty for a command.
  std::string data_dir = {};
  std::shared_ptr<store_watch> watch = std::make_shared<store_watch>();

  /// Returns the access for a node, which reports a failure within seconds.
  offsite_access for_node(std::string its_data_dir) const;

  std::unique_ptr<object_store> open_store(cancel_check is_cancelled) const;
};

bool is_url(std::string_view address);

} // namespace jindou::storage::offsite
