#pragma once

#include "messages/basics/hash.hpp"
#include "messages/raft/cluster.hpp"

#include <cstdint>
#include <string_view>

namespace jindou::actors {

/// Lets a user actor check whether its cached user data is still valid. The
/// data is stored in two slots (parts of the key space). One slot has the
/// user's devices, and the other has the user's channel record, with flags such
/// as the ban.
class user_slots {
public:
  explicit user_slots(std::string_view uid = {})
      : devices_(slot_of(hash_of_user(uid))),
        record_(slot_of(hash_of_channel(channel_type::person, uid))) {
    // nop
  }

  std::uint64_t version(const slot_map& map) const {
    return map.cache_validity->version_of(devices_)
           + map.cache_validity->version_of(record_);
  }

  /// True if the user's flags, such as the ban, are still the same as when they
  /// were cached at `read_version`. The check needs the read lease only of the
  /// Raft group that stores the flags. So an election in the group that stores
  /// the user's devices does not delay a SEND.
  bool has_same_flags(const slot_map& map, std::uint64_t read_version) const {
    return map.cache_validity->has_read_lease(map.group_of[record_])
           && version(map) == read_version;
  }

private:
  slot_id devices_;
  slot_id record_;
};

} // namespace jindou::actors
