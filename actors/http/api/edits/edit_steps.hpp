#pragma once

#include "actors/http/api/edits/edit_requests.hpp"
#include "actors/http/api/http_call.hpp"

#include <cstddef>
#include <string>
#include <utility>

namespace jindou::actors::http {

/// The limit of WuKongIM v3.
constexpr std::size_t edit_body_bytes_max = 2 << 20;

/// Like `steps`, for a call whose errors are an `edit_error`.
template <auto Parse, auto Action>
waiting<http_answer> edit_steps(http_call& call) {
  result<std::string, edit_error> done
    = invalid_request("the body is larger than 2 MiB");
  if (call.request.body.size() <= edit_body_bytes_max) {
    if (auto request = parse_body(Parse, call.request.body))
      done = co_await Action(call, *std::move(request));
    else
      done = invalid_request(request.error().text);
  }
  if (!done)
    co_return http_answer{done.error().status, done.error().json()};
  co_return http_answer{200, *std::move(done)};
}

} // namespace jindou::actors::http
