#include "messages/text/code_points.hpp"

#include <cstddef>
#include <utf8proc.h>

namespace jindou {

std::optional<std::u32string> code_points_in(std::string_view text) {
  std::u32string res;
  while (!text.empty()) {
    utf8proc_int32_t x = 0;
    const auto size
      = utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(text.data()),
                         static_cast<utf8proc_ssize_t>(text.size()), &x);
    if (size <= 0)
      return std::nullopt;
    res.push_back(static_cast<char32_t>(x));
    text.remove_prefix(static_cast<std::size_t>(size));
  }
  return res;
}

} // namespace jindou
