#include "apps/move/file/other_formats.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

namespace jindou::moving {

std::string_view other_format_of(const json& first) {
  const auto has = [&first](const char* name) { return first.contains(name); };
  if (has("data") || has("item"))
    return {};
  if (has("guild") || has("Contents"))
    return "an export of Discord";
  if (has("ts") || has("team_id") || has("is_general"))
    return "an export of Slack";
  if (text_in(first, "type") == "version")
    return "an export of Mattermost";
  if (has("about") || has("chats") || (has("type") && has("messages")))
    return "an export of Telegram";
  if (has("cid") || has("message"))
    return "single objects of Stream's API, as in its export of version 2";
  if (has("user") && has("messages"))
    return "Stream's export of a user";
  return {};
}

std::string other_format_text(std::string_view format) {
  return fmt::format("the import does not read {}. See "
                     "docs/back-end/messages.md#other-formats",
                     format);
}

} // namespace jindou::moving
