#pragma once

#include "actors/http/api/routes.hpp"
#include "messages/log/content_epoch.hpp"

namespace jindou::actors::http {

/// Returns the content epoch of the cluster. Only the first successful call of
/// a process reads the store.
waiting<result<content_epoch>> read_epoch(http_call& call);

/// The coroutine of `with_epoch`.
waiting<http_answer> answer_with_epoch(http_handler handler, http_call& call);

/// Adds the header `X-WK-Content-Epoch` to the responses of `Handler`. A node
/// that cannot know the epoch yet leaves the header out, so that a failure of
/// Raft group 0 does not fail the reads of other groups.
template <http_handler Handler>
waiting<http_answer> with_epoch(http_call& call) {
  return answer_with_epoch(Handler, call);
}

} // namespace jindou::actors::http
