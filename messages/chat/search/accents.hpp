#pragma once

#include <optional>
#include <string_view>

/// Says which marks are accents, which people leave out when they search. In
/// Japanese, Korean, Thai, the Indian scripts and the Cyrillic short i, a mark
/// makes another letter, so it is no accent. Pure.
/// A change of these rules needs a new `index_format`.
namespace jindou::search {

/// Returns the ASCII letters that people type for `x`, or "" if `x` is an
/// accent itself. Returns no value if `x` has no accent.
/// Shape: `x` is from a folded and composed text.
std::optional<std::string_view> unaccented(char32_t x);

} // namespace jindou::search
