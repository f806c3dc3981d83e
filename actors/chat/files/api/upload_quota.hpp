#pragma once

#include "actors/chat/files/api/file_requests.hpp"
#include "actors/http/api/api_error.hpp"
#include "actors/http/api/http_call.hpp"
#include "messages/chat/files/file_tables.hpp"

#include <cstdint>
#include <string>

/// The daily limits of a user's uploads. Each key counts once, when it is made.
namespace jindou::actors::http {

/// Counts a new key. If that exceeds a limit, it first cancels the user's
/// abandoned uploads to the disk, and refunds their bytes.
waiting<result<void, api_error>> charge_upload(http_call& call,
                                               const upload_request& x);

/// Remembers that `key` gets an address for `x` now.
void note_upload_address(const http_call& call, const upload_request& x,
                         const std::string& key);

/// True if the key of `hold` may get another address for `x` without counting
/// again. `hold` is that of the chat of `x`. Pure.
bool continues_upload(const upload_request& x, const keyed::file_hold_row& hold,
                      std::int64_t now_ms);

/// Clears `x.key`, unless `x` continues the upload of that key.
waiting<result<void>> check_earlier_key(http_call& call, upload_request& x);

} // namespace jindou::actors::http
