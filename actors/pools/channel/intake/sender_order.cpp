#include "actors/pools/channel/intake/sender_order.hpp"

#include "messages/basics/hash.hpp"

#include <algorithm>

namespace jindou::actors {

void recent_senders::add(std::string_view uid, std::int64_t now_ms) {
  added_ms_ = now_ms;
  if (!contains(uid))
    hashes_.push_back(hash_of_user(uid));
}

bool recent_senders::contains(std::string_view uid) const {
  return !hashes_.empty()
         && (hashes_.size() >= senders_max
             || std::ranges::find(hashes_, hash_of_user(uid)) != hashes_.end());
}

void recent_senders::expire(std::int64_t now_ms) {
  if (now_ms - added_ms_ > kept_ms)
    clear();
}

} // namespace jindou::actors
