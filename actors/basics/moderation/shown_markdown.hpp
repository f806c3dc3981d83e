#pragma once

#include <string>
#include <string_view>

namespace jindou::moderation {

/// Returns the letters that a reader of rendered Markdown sees, so that markup
/// cannot split a word. It removes emphasis, code marks and the targets of
/// links, and decodes escapes and entities. It is no full parser: it also
/// removes some marks that a renderer would show. Takes linear time. Pure.
std::string shown_markdown(std::string_view text);

} // namespace jindou::moderation
