#pragma once

#include <cstring>
#include <string_view>

namespace jindou {

/// True if `text` contains `part`. Unlike `find`, it stays quick if the first
/// byte of `part` is frequent, as a quotation mark is in JSON.
inline bool has_bytes(std::string_view text, std::string_view part) {
  return !text.empty()
         && ::memmem(text.data(), text.size(), part.data(), part.size())
              != nullptr;
}

} // namespace jindou
