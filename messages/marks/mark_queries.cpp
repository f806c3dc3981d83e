#include "messages/marks/mark_queries.hpp"

namespace jindou {

data_owners owner_of(const fetch_mark_facts& x) {
  data_owners res{data_owner::user(x.uid)};
  for (const auto& one : x.channels)
    res.push_back(data_owner::channel(one));
  return res;
}

data_owners owner_of(const fetch_fully_read& x) {
  data_owners res;
  for (const auto& one : x.chats) {
    res.push_back(data_owner::user(one.uid));
    res.push_back(data_owner::channel(one.channel));
  }
  return res;
}

} // namespace jindou
