#pragma once

#include "actors/http/api/http_call.hpp"

#include <vector>

/// In a one-to-one chat, only the back end can remove its pins. It posts there
/// in the name of one of the two users. So that user can neither edit nor
/// recall a message while the back end has pinned it.
namespace jindou::actors::http {

api_error pinned_by_back_end();

/// Fails if the caller is a user, and one of the messages `seqs` has such a
/// pin.
waiting<result<void, api_error>>
need_no_back_end_pin(http_call& call, channel_key channel,
                     std::vector<std::uint64_t> seqs);

} // namespace jindou::actors::http
