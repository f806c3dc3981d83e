#pragma once

#include "actors/http/api/route.hpp"

#include <optional>

namespace jindou::actors::http {

/// Returns the rejection of a request on a node that only receives a move from
/// WuKongIM v2. `writes` says that it changes what the move copies.
std::optional<http_answer> objection_of_move(const http_context& x,
                                             bool writes);

/// Marks the move as unfinished before a call writes, so that no store holds a
/// part of a run together with the mark of an earlier run. It does nothing on a
/// node that receives no move.
waiting<result<void, api_error>> note_write_of_move(http_call& call);

} // namespace jindou::actors::http
