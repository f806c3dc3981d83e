#pragma once

#include <string_view>

namespace jindou::actors::http {

/// If `path` is a WuKongIM route that jindou deliberately omits, returns advice
/// on what to use instead. Returns "" for any other path. Pure.
std::string_view advice_for_absent(std::string_view path);

} // namespace jindou::actors::http
