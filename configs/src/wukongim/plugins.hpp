#pragma once

#include <string>
#include <string_view>

/// What the node and `jindou-move` say about the plugins of WuKongIM.
namespace jindou::configs::wk {

/// True for the id or the file name of the search plugin, which is built in.
inline bool is_search_plugin(std::string_view name) {
  constexpr std::string_view id = "wk.plugin.search";
  if (!name.starts_with(id))
    return false;
  name.remove_prefix(id.size());
  return name.empty() || name == ".wkp" || name.starts_with("-linux")
         || name.starts_with("-darwin");
}

/// Returns the warning about another plugin, with the way to replace it.
inline std::string plugin_warning(std::string_view name) {
  return "the plugin " + std::string{name.substr(0, 200)}
         + " of v2 does not run in jindou. If it checks or changes messages "
           "(Send), replace it with a service at webhook.veto-addr, such as "
           "examples/word-filter.mjs. If it reads or answers messages "
           "(PersistAfter, Receive), use the webhook msg.notify and POST "
           "/message/send. A node does not serve until you set "
           "webhook.veto-addr, also to an empty text, or remove the plugin";
}

/// Returns the warning about a plugin of v3.
inline std::string v3_plugin_warning(std::string_view name) {
  return "the plugin " + std::string{name.substr(0, 200)}
         + " of v3 does not run in jindou. If it checks or changes messages, "
           "they now pass without it. Replace it with a service at "
           "webhook.before_send. If it reads or answers messages, use the "
           "webhook msg.notify and POST /message/send";
}

} // namespace jindou::configs::wk
