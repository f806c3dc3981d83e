#include "messages/chat/presence/presence_queries.hpp"

namespace jindou {

data_owners owner_of(const presence_question& x) {
  // The profile and the deny list are those of the channel (uid, person).
  data_owners res{data_owner::channel(channel_type::person, x.uid)};
  if (!x.watcher.empty())
    res.push_back(data_owner::channel(x.channel));
  if (x.with_times)
    res.push_back(data_owner::user(x.uid));
  return res;
}

data_owners owner_of(const fetch_presence& x) {
  data_owners res;
  for (const auto& one : x.questions)
    for (const auto owner : owner_of(one))
      res.push_back(owner);
  return res;
}

} // namespace jindou
