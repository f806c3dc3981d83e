#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "actors/http/api/steps.hpp"

#include <cstddef>
#include <string>
#include <vector>

/// The numbers for the tabs of an inbox.
namespace jindou::actors::http {

constexpr std::size_t counted_sets_max = 8;

/// POST /conversation/counts.
struct chat_counts_request {
  std::string uid;
  /// Label lists.
  std::vector<std::string> sets = {};
  /// If true, the response also names the counted chats.
  bool per_chat = false;
  bool with_alerting = false;
};

chat_counts_request parse_chat_counts(json_fields& x);

json_response answer_chat_counts(http_call& call, chat_counts_request request);

} // namespace jindou::actors::http
