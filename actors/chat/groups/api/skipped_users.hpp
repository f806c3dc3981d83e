#pragma once

#include "actors/http/api/http_call.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "messages/catalog/command.hpp"

#include <span>
#include <string>
#include <vector>

/// Every addition to a group skips the barred users, and names them.
namespace jindou::actors::http {

/// It is sorted.
using skipped_users = std::vector<std::string>;

/// Takes the barred users out of the additions among `commands`.
waiting<result<skipped_users>> skip_barred(http_call& call, channel_key group,
                                           std::span<command::any> commands);

/// The replicas reject an addition if a bar has overtaken it. A retry skips
/// that user, so this makes the error a temporary one.
errc as_error_of_addition(errc e);

/// Adds the field `skipped_uids`, unless it would be empty.
json_object& add_skipped(json_object& to, const skipped_users& x);

/// Returns `{"status":200}` with that field.
std::string addition_json(const skipped_users& x);

} // namespace jindou::actors::http
