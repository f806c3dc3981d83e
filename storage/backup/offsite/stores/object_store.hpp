#pragma once

#include "storage/backup/offsite/errors.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::storage::offsite {

/// The limit for an object and for its content. The largest object is a part
/// of the log that ends with a frame of the greatest size.
constexpr std::size_t object_bytes_max = 96 << 20;

/// Holds objects under names with slashes. Its functions block, and only one
/// thread at a time may call them. A name needs no percent-encoding.
class object_store {
public:
  using visitor = std::function<void(std::string_view, std::uint64_t bytes)>;

  virtual ~object_store() = default;

  /// The object appears as a whole, and is durable on return.
  virtual result<void> put(const std::string& name, std::string body) = 0;

  /// Errors: `fault::not_found` only if the store says that it lacks the name.
  virtual result<std::string> get(const std::string& name) = 0;

  /// Visits all objects below `folder`, which ends with a slash.
  virtual result<void> list(const std::string& folder, const visitor& each) = 0;

  /// An object that does not exist counts as removed.
  virtual result<void> remove(const std::string& name) = 0;

  /// The node calls it every few seconds, also when it is idle. It may delete
  /// what is left of the objects that were removed from `own_folders`.
  virtual result<void>
  maintain(const std::vector<std::string>& /*own_folders*/) {
    return {};
  }
};

/// Returns true if the caller wants no result any more.
using cancel_check = std::function<bool()>;

struct offsite_access;

/// It never creates the folder itself.
std::unique_ptr<object_store> folder_store(const offsite_access& access);

} // namespace jindou::storage::offsite
