#pragma once

#include "messages/basics/hash.hpp"
#include "messages/raft/cluster.hpp"

#include <cstdint>
#include <string_view>

namespace jindou::actors {

/// The two slots that hold the data of a user's view. One stores the user's
/// devices, and the other stores the user's channel record.
class user_slots {
public:
  user_slots(const slot_map& map, std::string_view uid)
      : map_(&map),
        devices_(slot_of(hash_of_user(uid))),
        record_(slot_of(hash_of_channel(channel_type::person, uid))) {
    // nop
  }

  std::uint64_t version() const {
    return map_->cache_validity->version_of(devices_)
           + map_->cache_validity->version_of(record_);
  }

  /// True if the flags of the channel record, as read at `read_version`, are
  /// still valid. This needs only the read lease for the record, so an election
  /// in the Raft group of the devices does not delay a SEND.
  bool has_same_flags(std::uint64_t read_version) const {
    return map_->cache_validity->has_read_lease(map_->group_of[record_])
           && version() == read_version;
  }

private:
  const slot_map* map_;
  slot_id devices_;
  slot_id record_;
};

} // namespace jindou::actors
