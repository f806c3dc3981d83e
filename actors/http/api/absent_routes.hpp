#pragma once

#include <string_view>

namespace jindou::actors::http {

/// Says what to use in place of a call of WuKongIM that is left out on purpose;
/// empty for any other path. Pure.
std::string_view advice_for_absent(std::string_view path);

} // namespace jindou::actors::http
