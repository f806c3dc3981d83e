#pragma once

#include <string_view>

/// The texts for `session::close` from which the user history learns the cause.
namespace jindou::actors::close_texts {

/// The client gets these in its DISCONNECT. They are the same as in v2.
constexpr std::string_view other_device = "login in other device";
constexpr std::string_view token_replaced = "账号在其他设备上登录";

/// A session with the forms of v3 gets this in place of `other_device`.
constexpr std::string_view other_device_in_v3 = "presence_conflict";

/// These go with `reason::unknown`, for which the client gets no DISCONNECT.
constexpr std::string_view jwt_revoked = "jwt_revoked";
constexpr std::string_view node_isolated = "node_isolated";
constexpr std::string_view node_stopping = "node_stopping";
constexpr std::string_view push_lost = "push_lost";

} // namespace jindou::actors::close_texts
