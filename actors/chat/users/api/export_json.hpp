#pragma once

#include "messages/chat/users/user_export.hpp"

#include <string>
#include <string_view>

namespace jindou::actors::http {

/// Returns a page of the export of `uid` as JSON lines. The last line has the
/// cursor of the next page, or says that the export is complete. Pure.
std::string export_lines(std::string_view uid, const export_page& page);

} // namespace jindou::actors::http
