#include "apps/bench/network/chat/chat_accounts.hpp"

#include "apps/bench/network/chat/chat_features.hpp"
#include "apps/bench/network/crowd.hpp"

namespace jindou::bench {

namespace {

/// A user can be watched only after it has written. All runs with the client
/// API get these messages, so that their histories are equal.
std::vector<http_call> greetings(const chat_mix& mix) {
  std::vector<http_call> res;
  res.reserve(mix.users());
  for (std::uint32_t user = 0; user < mix.users(); ++user)
    res.push_back({"/message/send", channel_fields(mix.watch_of(user))
                                      + R"(,"payload":"eyJ0eXBlIjoxfQ==",)"
                                      + R"("from_uid":")" + chat_uid(user)
                                      + "\"}"});
  return res;
}

} // namespace

std::vector<http_call> group_calls(const std::vector<chat_event>& first) {
  std::vector<http_call> res;
  for (const auto& e : first) {
    if (!e.room.group)
      continue;
    auto body = channel_fields(e) + R"(,"subscribers":[)";
    for (auto i = e.room.first; i <= e.room.last; ++i)
      body += '"' + chat_uid(i) + (i < e.room.last ? "\"," : "\"]}");
    res.push_back({"/channel", body});
  }
  return res;
}

std::string make_chat_accounts(const chat_options& options, const chat_mix& mix,
                               const std::vector<chat_event>& first) {
  std::vector<std::string> uids;
  uids.reserve(mix.users());
  for (std::uint32_t i = 0; i < mix.users(); ++i)
    uids.push_back(chat_uid(i));
  const auto with_api = options.client_api.given();
  auto fault = allow_sockets(uids.size() + 100
                             + (with_api ? chat_features::connections_max : 0));
  if (fault.empty())
    fault = make_users(options.http, uids, true);
  if (fault.empty())
    fault = make_calls(options.http, group_calls(first));
  return fault.empty() && with_api ? make_calls(options.http, greetings(mix))
                                   : fault;
}

} // namespace jindou::bench
