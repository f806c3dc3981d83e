#pragma once

#include "actors/http/api/client/client_calls.hpp"
#include "actors/http/api/http_call.hpp"

namespace jindou::actors::http {

/// Records a call of the client API in the user history, if `answer` is an
/// error. `row` is null for a path that the API does not have.
void record_if_rejected(const http_call& call, const client_call* row,
                        const http_answer& answer);

} // namespace jindou::actors::http
