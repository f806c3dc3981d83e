#pragma once

#include "actors/basics/salted_hash.hpp"
#include "actors/pools/channel/channel_options.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace jindou::actors {

/// The names and roles of the recent senders of one crowd, as this node has
/// applied them. One read runs at a time.
class sender_names {
public:
  /// A message can have a name that was replaced this long ago.
  static constexpr std::int64_t fresh_ms = 1'000;

  bool is_fresh(std::string_view uid, std::int64_t now_ms) const;

  struct sender {
    std::string name;
    keyed::member_role role = keyed::member_role::member;
    std::int64_t read_ms = 0;
  };

  /// An unknown sender has no name and no role.
  const sender& of(std::string_view uid) const;

  /// Starts to read names. `done` runs in any thread. A name that cannot be
  /// read is empty.
  /// Shape: `uids` is not empty, and no read is running.
  void read(const channel_key& group, std::vector<std::string> uids,
            const channel_services& services, std::function<void()> done);

  /// Takes the names if they have arrived. Returns false while they have not.
  bool finish_read(std::int64_t now_ms);

private:
  /// Each response writes only its own field of `senders`.
  struct running_read {
    std::vector<std::string> uids;
    std::vector<sender> senders;
    std::atomic<std::size_t> left;
    std::function<void()> done;
  };

  std::unordered_map<std::string, sender, salted_hash, std::equal_to<>> known_;
  std::int64_t swept_ms_ = 0;
  std::shared_ptr<running_read> read_;
};

} // namespace jindou::actors
