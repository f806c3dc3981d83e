#pragma once

#include "actors/http/api/client/call_budget.hpp"
#include "actors/http/api/demo/demo_files.hpp"
#include "actors/http/api/http_call.hpp"

namespace jindou::actors::http {

struct demo_alias;

/// Serves everything below /demo/: the chat page, and the calls that it makes
/// without the client API. These are aliases of calls of the client API, and
/// run as a user. Only their login and the form of their responses differ.
class demo_service {
public:
  demo_service(const http_options& options, listener_state& shared);

  waiting<http_answer> serve(const http_request& request);

private:
  waiting<http_answer> serve_alias(const demo_alias& alias, http_context x);

  const http_options& options_;
  listener_state& shared_;
  demo_files files_;
  call_budget budget_;
};

} // namespace jindou::actors::http
