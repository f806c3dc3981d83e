#pragma once

#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/reactions/api/reaction_requests.hpp"
#include "actors/chat/users/api/blocks/blocked_users.hpp"
#include "actors/http/api/guards/user_rule.hpp"
#include "actors/http/api/http_call.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "messages/basics/try.hpp"
#include "messages/tables/feature_rows.hpp"

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

/// What the calls for reactions and for votes share. Both are *feedback*: one
/// row for each user and message, which the user can replace.
namespace jindou::actors::http {

/// Finds the message, if the caller may see it. If the back end acts for the
/// user `for_uid`, that user needs the right to react.
waiting<result<stored_message, api_error>>
find_feedback_target(http_call& call, feedback_target wanted,
                     std::string for_uid = {});

inline constexpr user_field feedback_list_fields[]{
  {"channel_id"},
  {"channel_type"},
  {"message_id"},
  {"after_uid"},
  {"limit", feedback_list_request::limit_max}};

/// Returns the page of a `feedback_list_request`, with its rows in the member
/// `name`. Shape: only the uid is not fixed in `all`.
template <class Row, std::size_t Fixed>
waiting<result<std::string, api_error>>
list_feedback(http_call& call, feedback_list_request request,
              keyed::range_of<Row, Fixed> all, const char* name,
              std::string (*json_of)(const Row&)) {
  CO_TRY(rows, co_await call.list(std::move(all).after(request.after_uid),
                                  request.limit + 1));
  std::string next;
  if (rows.size() > request.limit) {
    rows.pop_back();
    next = rows.back().uid;
  }
  auto done = co_await omit_blocked(call, rows);
  // The read rule comes last, so the page has nothing from after a removal.
  if (const auto seen = co_await hidden_up_to(call, request.target.channel);
      !seen)
    done = seen.error();
  CO_TRY(done);
  co_return json_object{}
    .array(name, rows, json_of)
    .text("next_uid", next)
    .end();
}

} // namespace jindou::actors::http
