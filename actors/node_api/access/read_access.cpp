#include "actors/node_api/access/read_access.hpp"

#include "messages/basics/try.hpp"

#include <utility>

namespace jindou::actors {

waiting<result<void>> need_read_access(node_call& call, std::string uid,
                                       channel_key channel) {
  fetch_access query;
  query.uid = std::move(uid);
  query.channels.push_back(std::move(channel));
  CO_TRY(found, co_await call.read(std::move(query)));
  if (found.front() != errc::none)
    co_return found.front();
  co_return result<void>{};
}

waiting<result<std::vector<bool>>>
readable_among(node_call& call, std::string uid, std::uint8_t kind,
               std::vector<channel_key> all, observed_chats observed) {
  std::vector<bool> res(all.size());
  for (std::size_t next = 0; next < all.size();) {
    fetch_access query{uid,
                       {},
                       kind == command::conversation_kind::command,
                       {},
                       observed != observed_chats::kept,
                       observed == observed_chats::dropped};
    std::vector<std::size_t> asked;
    for (; next < all.size() && asked.size() < fetch_access::channels_max;
         ++next) {
      if (needs_reader_facts(all[next], uid)) {
        query.channels.push_back(std::move(all[next]));
        asked.push_back(next);
      } else {
        res[next] = may_read(all[next], uid);
      }
    }
    if (asked.empty())
      break;
    CO_TRY(found, co_await call.read(std::move(query)));
    for (std::size_t i = 0; i < asked.size(); ++i)
      res[asked[i]] = found[i] == errc::none;
  }
  co_return res;
}

} // namespace jindou::actors
