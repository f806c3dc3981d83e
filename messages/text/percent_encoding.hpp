#pragma once

#include <string>
#include <string_view>

namespace jindou {

/// Escapes every byte except letters, digits and `-._~` (RFC 3986). The result
/// can be a value in any part of a URL.
std::string percent_encoded(std::string_view text);

} // namespace jindou
