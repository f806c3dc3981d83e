#include "messages/chat/users/logout.hpp"

#include <set>
#include <string_view>

namespace jindou {

namespace {

/// A `user_put` changes nothing for a user who exists. So it can carry this
/// mark at every feature level, and earlier releases ignore it.
constexpr std::string_view logout_mark = "logout";
constexpr std::string_view jwt_logout_mark = "jwt_logout";

} // namespace

std::vector<command::any>
logout_commands(const std::string& uid, std::optional<std::uint8_t> flag,
                std::span<const std::uint8_t> token_flags, bool with_jwt) {
  std::set<std::uint8_t> flags{token_flags.begin(), token_flags.end()};
  // Nodes of release 0.4.0 close only the flags that get a record.
  if (with_jwt)
    flags.insert({flag.value_or(0), 1, 2});
  std::vector<command::any> res;
  // The mark precedes the records, because the logout of one flag closes the
  // JWT sessions of the others without a DISCONNECT. It must not be the
  // command that creates the user, or it would be stored.
  if (!flag && !flags.empty()) {
    res.emplace_back(command::user_put{uid, {}});
    res.emplace_back(command::user_put{uid, std::string{logout_mark}});
  }
  for (const auto x : flags)
    if (x == flag.value_or(x))
      res.emplace_back(command::device_put{uid, x, device_level::master, {}});
  return res;
}

bool logs_out_all_flags(const command::user_put& x) {
  return x.plugin_no == logout_mark;
}

std::vector<command::any> jwt_logout_commands(const std::string& uid) {
  return {command::user_put{uid, {}},
          command::user_put{uid, std::string{jwt_logout_mark}}};
}

bool logs_out_jwts(const command::user_put& x) {
  return x.plugin_no == jwt_logout_mark;
}

} // namespace jindou
