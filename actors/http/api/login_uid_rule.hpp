#pragma once

#include "actors/http/api/routes.hpp"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

/// Implements `http.read-rule-on`: the read rule for the manager calls that
/// name a channel and a `login_uid`, and that check no membership themselves.
/// The notes of a ticket are checked also without that option.
namespace jindou::actors::http {

/// True if the option makes the node check the user `login_uid`. The back end
/// names no user, or the system account, to act for itself.
bool checks_login_uid(const http_call& call, std::string_view login_uid);

/// Checks whether a manager call for the user `uid` may return `channel`. Only
/// notes can fail this check, and only for a user who is no system account.
/// Errors: `errc::not_subscribed` if the user may not read the notes.
waiting<result<void>> need_access_to_notes(http_call& call, std::string uid,
                                           channel_key channel);

/// Removes from `all` what fails `need_access_to_notes`.
template <class Chat, class ChannelOf>
waiting<result<void>> drop_foreign_notes(http_call& call, std::string uid,
                                         std::vector<Chat>& all,
                                         ChannelOf channel_of) {
  for (auto i = all.begin(); i != all.end();) {
    const auto access
      = co_await need_access_to_notes(call, uid, std::invoke(channel_of, *i));
    if (!access && access.error() != errc::not_subscribed)
      co_return access;
    i = access ? i + 1 : all.erase(i);
  }
  co_return result<void>{};
}

/// Runs the handler of `row` for the manager.
/// Errors: status 403 if the call's user may not read its channel.
waiting<api_result> run_with_read_rule(const route& row, http_call& call);

} // namespace jindou::actors::http
