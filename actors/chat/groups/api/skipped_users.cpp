#include "actors/chat/groups/api/skipped_users.hpp"

#include "actors/chat/groups/sanctions.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::actors::http {

waiting<result<skipped_users>> skip_barred(http_call& call, channel_key group,
                                           std::span<command::any> commands) {
  std::vector<std::string> added;
  for (const auto& x : commands)
    std::ranges::copy(command::users_added_by(x), std::back_inserter(added));
  auto res = co_await read_prevented_users(
    call, std::move(group), std::move(added), policy::occasion::addition);
  if (res && !res->empty())
    for (auto& x : commands)
      command::skip_in_addition(x, *res);
  co_return res;
}

errc as_error_of_addition(errc e) {
  return e == errc::version_conflict ? errc::unavailable : e;
}

json_object& add_skipped(json_object& to, const skipped_users& x) {
  return x.empty() ? to : to.array("skipped_uids", x, json_text);
}

std::string addition_json(const skipped_users& x) {
  json_object res;
  return add_skipped(res.number("status", 200), x).end();
}

} // namespace jindou::actors::http
