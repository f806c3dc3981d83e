#include "messages/chat/push/push_facts.hpp"

namespace jindou {

data_owners owner_of(const fetch_push_facts& x) {
  data_owners res;
  for (const auto& one : x.questions) {
    res.push_back(data_owner::user(one.uid));
    // The ban and the deny list are those of the channel (uid, person).
    res.push_back(data_owner::channel(channel_type::person, one.uid));
    res.push_back(data_owner::channel(one.channel));
  }
  return res;
}

} // namespace jindou
