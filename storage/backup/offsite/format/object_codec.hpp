#pragma once

#include "storage/backup/offsite/age/age_key.hpp"

#include <string>
#include <string_view>

/// The bytes of an object, which are released data: age around zstd. A frame
/// that zstd skips has the object's name and the hash of its predecessor.
namespace jindou::storage::offsite {

struct opened_object {
  /// The SHA-256 of the content before this one, or "".
  std::string previous;
  std::string content;
};

result<std::string> seal_object(const age_key& key, std::string_view name,
                                std::string_view previous,
                                std::string_view content);

/// Errors: `fault::corrupt`, also if it was written under another name, and
/// `newer_schema`.
result<opened_object> open_object(const age_key& key, std::string_view name,
                                  std::string_view bytes);

} // namespace jindou::storage::offsite
