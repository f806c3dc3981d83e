#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>

namespace jindou::moderation {

using type_filter = std::function<bool(std::uint16_t)>;

/// Returns a `type` that an SDK could read from `payload`, and that `is_wanted`
/// accepts. Android's parser also takes comments, names without quotes, `=`,
/// texts as numbers, and numbers such as 0x63 and 0143. So in an object that is
/// not valid JSON, each `type` counts, at any depth. Pure.
std::optional<std::uint16_t> find_lenient_type(std::string_view payload,
                                               const type_filter& is_wanted);

} // namespace jindou::moderation
