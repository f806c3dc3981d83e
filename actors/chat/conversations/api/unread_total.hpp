#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "actors/http/api/steps.hpp"

#include <string>

/// The number for a user's unread badge.
namespace jindou::actors::http {

/// POST /conversation/unread.
struct unread_total_request {
  std::string uid;
  /// If true, the response also has the count of each chat.
  bool per_chat = false;
  /// If true, the response also has the count of each label.
  bool per_label = false;
  /// A label list, which each counted chat must have.
  std::string labels = {};
};

unread_total_request parse_unread_total(json_fields& x);

json_response answer_unread_total(http_call& call,
                                  unread_total_request request);

} // namespace jindou::actors::http
