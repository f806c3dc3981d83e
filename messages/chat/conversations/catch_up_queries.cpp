#include "messages/chat/conversations/catch_up_queries.hpp"

#include "messages/basics/channel_id.hpp"

#include <utility>

namespace jindou {

channel_key profile_channel_of(const channel_key& chat, std::string_view uid) {
  auto peer = peer_channel_id(chat, uid);
  return peer.empty() ? chat
                      : channel_key{channel_type::person, std::move(peer)};
}

data_owners owner_of(const fetch_chat_news& x) {
  data_owners res{data_owner::user(x.uid)};
  for (const auto& one : x.channels) {
    res.push_back(data_owner::channel(one));
    res.push_back(data_owner::channel(profile_channel_of(one, x.uid)));
  }
  return res;
}

} // namespace jindou
