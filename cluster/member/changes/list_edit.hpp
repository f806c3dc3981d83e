#pragma once

#include "messages/basics/result.hpp"
#include "messages/peers/member_list.hpp"
#include "messages/peers/member_request.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <string>

namespace jindou::cluster {

/// Returns the member list that results from an operator's request. If the
/// request needs no change, the result has the version of the current list.
/// `upgrade finalize` changes no list that exists.
/// Errors: a text for the operator that says why the request is rejected.
result<member_list, std::string> edited_list(const raft_snapshot& cluster,
                                             const member_request& request);

} // namespace jindou::cluster
