#include "actors/http/api/absent_routes.hpp"

namespace jindou::actors::http {

namespace {

constexpr std::string_view other_console
  = "the web console is at /console/ on the monitor port, and has other calls: "
    "scripts can use jindou-shell, /varz, /connz and /metrics";
constexpr std::string_view no_plugins
  = "there are no plugins: use the webhook msg.notify, or the built-in "
    "/plugins/wk.plugin.search/usersearch";
constexpr std::string_view no_tags
  = "there are no tags: use /cluster/channels/{id}/{type}/subscribers";
constexpr std::string_view no_old_streams
  = "use /message/send with is_stream, then /message/event";
constexpr std::string_view no_account_cache
  = "use /user/systemuids_add and /user/systemuids_remove, at any node";

/// A WuKongIM route that jindou deliberately does not offer. The entry also
/// matches every path below `path`.
struct absent_route {
  std::string_view path;
  std::string_view advice;
};

constexpr absent_route all_absent[]{
  {"/cluster", other_console},
  {"/manager", other_console},
  {"/web", other_console},
  {"/metrics/app", other_console},
  {"/metrics/cluster", other_console},
  {"/metrics/system", other_console},
  {"/plugin", no_plugins},
  {"/plugins", no_plugins},
  {"/pluginconfig", no_plugins},
  {"/user/update_plugin_no", no_plugins},
  {"/tag", no_tags},
  {"/tags", no_tags},
  {"/stream", no_old_streams},
  {"/streamv2", no_old_streams},
  {"/streammessage", no_old_streams},
  {"/event", no_old_streams},
  {"/user/systemuids_add_to_cache", no_account_cache},
  {"/user/systemuids_remove_from_cache", no_account_cache},
  {"/conversation/syncMessages", "use /channel/messagesync"},
  {"/stress", "use jindou-bench"},
  {"/migrate", "use jindou-move"},
  {"/docs", "use /docs/openapi.json"},
};

} // namespace

std::string_view advice_for_absent(std::string_view path) {
  for (const auto& x : all_absent)
    if (path.starts_with(x.path)
        && (path.size() == x.path.size() || path[x.path.size()] == '/'))
      return x.advice;
  return {};
}

} // namespace jindou::actors::http
