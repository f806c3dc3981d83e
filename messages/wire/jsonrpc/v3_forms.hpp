#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/errc.hpp"
#include "messages/wire/frame.hpp"
#include "messages/wire/jsonrpc/jsonrpc.hpp"

#include <cstddef>
#include <cstdint>
#include <string_view>

/// The forms in which WuKongIM v3 writes JSON-RPC, and which sessions get them.
/// The forms of requests differ so little that `jsonrpc::decode` reads both.
namespace jindou::wire::jsonrpc::v3 {

/// Says which logins at an address get the forms of v3.
enum class offer : std::uint8_t {
  none,
  /// All except those of `@jindou/client`, which reads only the forms of v2.
  by_default,
  all,
};

/// True if the path of the target of a WebSocket ends in /v3.
bool is_address(std::string_view target);

/// Returns the forms of the session that begins with `login`.
forms forms_for(offer x, const request& login);

/// The deepest payload that a `recv` has as an object. The SDKs for C++ and C#
/// drop their connection at a text with more than 64 levels, and the frame has
/// two of its own.
constexpr std::size_t object_depth_max = 60;

/// Does what `jsonrpc::encode` does, in the forms of v3. Each rejection is an
/// error whose code is the reason. A payload is an object only if the parsers
/// of all SDKs can read it, because one that fails loses the whole frame.
errc encode(const frame& f, std::string_view id, byte_vector& out);

} // namespace jindou::wire::jsonrpc::v3
