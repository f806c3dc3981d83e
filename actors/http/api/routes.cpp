#include "actors/http/api/routes.hpp"

#include "actors/http/api/v3/v3_routes.hpp"

#include <vector>

namespace jindou::actors::http {

std::span<const route> routes() {
  static const auto all = [] {
    std::vector<route> rows;
    for (auto some :
         {block_routes(),       channel_routes(),       chat_search_routes(),
          command_routes(),     connection_routes(),    conversation_routes(),
          edit_routes(),        erase_routes(),         event_routes(),
          export_routes(),      feature_routes(),       file_routes(),
          import_routes(),      mark_routes(),          message_routes(),
          move_routes(),        presence_routes(),      reaction_routes(),
          poll_routes(),        retention_routes(),     search_routes(),
          profile_routes(),     social_routes(),        settings_routes(),
          state_routes(),       system_account_routes(),
          text_search_routes(), token_routes(),         user_routes(),
          report_routes(),      group_control_routes(), push_routes(),
          pin_routes(),         flag_routes(),          observer_routes(),
          bar_routes(),         group_erase_routes(),   id_list_routes(),
          thread_routes(),      choice_routes(),        stop_routes(),
          notes_routes(),       whole_group_routes(),   invite_routes(),
          settle_routes(),      v3_routes()})
      rows.insert(rows.end(), some.begin(), some.end());
    return rows;
  }();
  return all;
}

const route* find_user_route(std::string_view path) {
  for (const auto& x : routes())
    if (x.users && x.user_path == path)
      return &x;
  return nullptr;
}

std::string_view without_last_slash(std::string_view path) {
  if (path.size() > 1 && path.ends_with('/'))
    path.remove_suffix(1);
  return path;
}

http_answer no_such_page() {
  return {404, "404 page not found", "text/plain; charset=utf-8"};
}

} // namespace jindou::actors::http
