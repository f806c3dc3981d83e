#pragma once

#include "actors/http/api/files/url_signer.hpp"
#include "apps/node/offsite/errors.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace jindou::app::offsite {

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
};

/// Returns true if the caller wants no result any more.
using cancel_check = std::function<bool()>;

/// `session_token` belongs to a temporary access key, or is empty.
std::unique_ptr<object_store> bucket_store(actors::http::bucket_access access,
                                           std::string session_token,
                                           cancel_check is_cancelled);

/// It never creates `path` itself, and leaves `free_bytes_min` on its disk.
std::unique_ptr<object_store> folder_store(std::string path,
                                           std::uint64_t free_bytes_min);

} // namespace jindou::app::offsite
