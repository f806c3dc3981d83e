#pragma once

#include "actors/http/api/http_call.hpp"
#include "messages/pools/views.hpp"

namespace jindou::actors::http {

/// Empties the quotes in `x` whose parents the reader may not see, because they
/// are not after `hidden_to`. Only a dialect with `history_has_floor` does so.
void hide_quotes(const http_call& call, stored_message& x,
                 message_seq hidden_to);

} // namespace jindou::actors::http
