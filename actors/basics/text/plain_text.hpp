#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace jindou {

enum class text_format : std::uint8_t {
  plain,
  /// A streamed text, or a payload with `"format":"markdown"`.
  markdown,
  /// Such a payload with `"typed":true`. A person has written it, so only
  /// paired marks around words are formatting.
  typed,
};

/// Returns a text without the marks of its format, for a notification or a
/// mail. It keeps lines, list items, code and web addresses, and the label of a
/// link. If a sign may be a part of the text, as in `20*30*2`, it stays. So
/// does a text that is not UTF-8. Takes linear time. Pure.
std::string plain_text(std::string_view text, text_format format);

} // namespace jindou
