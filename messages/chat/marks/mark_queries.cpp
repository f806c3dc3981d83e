#include "messages/chat/marks/mark_queries.hpp"

namespace jindou {

namespace {

data_owners owners_of_chats(const std::vector<chat_of_user>& all) {
  data_owners res;
  for (const auto& x : all) {
    res.push_back(data_owner::user(x.uid));
    res.push_back(data_owner::channel(x.channel));
  }
  return res;
}

} // namespace

data_owners owner_of(const fetch_mark_facts& x) {
  return owners_of_chats(x.chats);
}

data_owners owner_of(const fetch_fully_read& x) {
  return owners_of_chats(x.chats);
}

} // namespace jindou
