#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/wire/frame.hpp"
#include "messages/wire/json/json_text.hpp"

#include <string_view>

/// The parts of a text that the forms of v2 and of v3 share.
namespace jindou::wire::jsonrpc {

/// Begins a text, and leaves its object open. An empty `id` is left out.
json_writer begin_text(std::string_view id, byte_vector& out);

/// Adds the members of a result, in camelCase.
void add_members(json_writer& w, const sendack_frame& f);

/// Adds all params of `recv` except the last one, which is the payload.
void add_members_before_payload(json_writer& w, const recv_frame& f);

} // namespace jindou::wire::jsonrpc
