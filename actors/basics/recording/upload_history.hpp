#pragma once

#include "actors/basics/recording/history_event.hpp"

#include <cstdint>
#include <string>
#include <string_view>

/// Rejected uploads in the user history. They have the kind `call_rejected`.
namespace jindou::actors {

class user_history;

/// Records that the node has not stored the body of an upload. The key has only
/// a hash of the uid, so the event has that hash and no address.
/// Shape: the signature of the request is valid, and `cause` is static.
void record_failed_transfer(user_history& to, std::string_view key,
                            std::uint16_t status, std::string_view cause);

/// Returns the name under which the history has the failed transfers of `uid`.
std::string transfers_name_of(std::string_view uid);

bool is_failed_transfer(const history_event& x);

/// True for a failed transfer, and for a rejected upload or forward.
bool is_rejected_upload(const history_event& x);

} // namespace jindou::actors
