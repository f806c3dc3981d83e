#pragma once

#include "actors/http/api/route.hpp"
#include "actors/http/api/steps.hpp"

#include <span>
#include <string_view>

namespace jindou::actors::http {

/// The rows of each subject, at the end of its `*_endpoints.cpp`.
std::span<const route> block_routes();
std::span<const route> channel_routes();
std::span<const route> chat_search_routes();
std::span<const route> command_routes();
std::span<const route> connection_routes();
std::span<const route> conversation_routes();
std::span<const route> edit_routes();
std::span<const route> erase_routes();
std::span<const route> event_routes();
std::span<const route> export_routes();
std::span<const route> feature_routes();
std::span<const route> file_routes();
std::span<const route> flag_routes();
std::span<const route> group_control_routes();
std::span<const route> group_erase_routes();
std::span<const route> id_list_routes();
std::span<const route> import_routes();
std::span<const route> invite_routes();
std::span<const route> mark_routes();
std::span<const route> message_routes();
std::span<const route> move_routes();
std::span<const route> notes_routes();
std::span<const route> observer_routes();
std::span<const route> bar_routes();
std::span<const route> poll_routes();
std::span<const route> presence_routes();
std::span<const route> profile_routes();
std::span<const route> push_routes();
std::span<const route> pin_routes();
std::span<const route> thread_routes();
std::span<const route> choice_routes();
std::span<const route> stop_routes();
std::span<const route> reaction_routes();
std::span<const route> report_routes();
std::span<const route> retention_routes();
std::span<const route> search_routes();
std::span<const route> settings_routes();
std::span<const route> settle_routes();
std::span<const route> social_routes();
std::span<const route> state_routes();
std::span<const route> system_account_routes();
std::span<const route> text_search_routes();
std::span<const route> token_routes();
std::span<const route> user_routes();
std::span<const route> whole_group_routes();

/// The rows of all subjects.
std::span<const route> routes();

/// Returns null if the client API has no call with this path.
const route* find_user_route(std::string_view path);

/// Many clients and proxies end a path with a slash.
std::string_view without_last_slash(std::string_view path);

/// Returns the response with status 404.
http_answer no_such_page();

} // namespace jindou::actors::http
