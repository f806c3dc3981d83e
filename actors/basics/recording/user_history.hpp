#pragma once

#include "actors/basics/recording/history_event.hpp"
#include "actors/basics/recording/rejection_counts.hpp"
#include "actors/basics/salted_hash.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::actors {

/// What the node knows about the uid of an event.
enum class uid_proof : std::uint8_t {
  /// The client has only named the uid.
  none,
  /// The client has only named the uid, and the store has such a user.
  stored,
  /// The client has shown a valid token.
  authenticated,
};

/// Selects events. An empty text matches all events.
struct history_query {
  std::string uid = {};
  /// The name of a `history_kind`, "rejected" for all rejections, "push"
  /// for all pushes, or "reminder" for all reminders.
  std::string kind = {};
  std::string cause = {};
  /// A uid, or the client message number or message id of a rejected SEND.
  std::string match = {};
  std::int64_t from_ms = 0;
  /// Only events whose `at_ms` and `no` sort before this pair.
  std::pair<std::int64_t, std::uint64_t> before{INT64_MAX, 0};
  std::size_t limit = SIZE_MAX;
};

/// A copy of a `history_event` that owns its texts.
struct found_event : history_head {
  std::string uid, address, device_id, target, label;
};

struct found_events {
  /// The newest event is first.
  std::vector<found_event> newest;
  /// The number of matches before the limit.
  std::size_t total = 0;
};

/// The recent logins, disconnects and rejected requests of the users of one
/// node. Any thread may call the functions. See README.md for its pools.
class user_history {
public:
  /// With `bytes_max` 0, it records nothing. `visitors_suffix` marks the uids
  /// that need no token, and is empty if there are none.
  explicit user_history(std::size_t bytes_max,
                        std::string visitors_suffix = {});
  ~user_history();

  bool is_on() const {
    return is_on_;
  }

  /// Gives a part of the memory to the events of pushes and reminders. Call it
  /// before the first login.
  void make_room_for_pushes();

  /// A rejection whose uid is empty or too long is only counted.
  void record(history_event x, uid_proof proof = uid_proof::authenticated);

  found_events find(const history_query& query) const;

  /// Also counts the rejections whose events were dropped.
  std::vector<rejection_total> rejections_since(std::int64_t from_ms) const;

  /// Drops the events of the matching uids, and those of others that name them.
  void erase(const std::function<bool(std::string_view uid)>& is_erased);

  /// Call it before `erase`, with the `erasure_key` of the user. A request that
  /// is in flight can then add no event that names the user.
  void note_erasure(std::string key);

  std::uint64_t erasures() const {
    return erasures_;
  }

  std::size_t bytes() const;

private:
  struct shard;

  bool is_overtaken_by_erasure(const history_event& x) const;

  bool is_on_;
  /// The unit in which a shard divides its memory among its pools.
  std::size_t part_bytes_;
  std::string visitors_suffix_;
  salted_hash hash_;
  std::vector<std::unique_ptr<shard>> shards_;
  std::atomic<std::uint64_t> last_no_{0};
  mutable std::mutex counts_mx_;
  rejection_counts counts_;
  /// The keys of the latest erasures, the newest last. `counts_mx_` guards
  /// them.
  std::deque<std::string> erased_keys_;
  std::atomic<std::uint64_t> erasures_{0};
};

using user_history_ptr = std::shared_ptr<user_history>;

/// Returns a shared instance that records nothing.
user_history_ptr no_user_history();

} // namespace jindou::actors
