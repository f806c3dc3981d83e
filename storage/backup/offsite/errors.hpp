#pragma once

#include "storage/error.hpp"

#include <string>
#include <system_error>
#include <utility>

/// The off-site copy at `backup.url`. storage/backup/README.md has its format
/// and its rules.
namespace jindou::storage::offsite {

inline error failure(fault what, std::string text) {
  return {what, 0, 0, std::move(text)};
}

/// Returns an error in words.
inline std::string text_of(const error& x) {
  return x.os_errno == 0
           ? x.context
           : x.context + ": " + std::generic_category().message(x.os_errno);
}

/// True if data is missing or wrong, so that another attempt cannot help.
inline bool is_loss(const error& x) {
  return x.what == fault::corrupt || x.what == fault::not_found;
}

} // namespace jindou::storage::offsite
