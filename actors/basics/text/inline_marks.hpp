#pragma once

#include "actors/basics/text/marked_text.hpp"
#include "actors/basics/text/plain_text.hpp"

#include <string_view>

namespace jindou {

/// Hides the marks of emphasis and code in `part`, which is a view into the
/// source of `text`. For Markdown, it also handles links, escapes and the
/// common entities. For typed texts, the element has the same rules, and
/// tests/golden/typed-text.json has the examples for both. Pure.
void hide_inline_marks(marked_text& text, std::u32string_view part,
                       text_format format);

} // namespace jindou
