#pragma once

#include "actors/pools/channel/delivery/round_queue.hpp"
#include "actors/pools/channel/members/subscriber_set.hpp"
#include "messages/basics/errc.hpp"
#include "messages/basics/ids.hpp"
#include "messages/pools/push.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace jindou::actors {

/// The sessions of this node that watch one chat, and the pushes that wait for
/// them. A session gets exactly the pushes that were gathered while it watched,
/// however long they wait. Pure.
class listener_set {
public:
  /// A pusher encrypts a round for at most this many connections, so that
  /// several cores share the work.
  static constexpr std::size_t encrypted_per_part_max = 1'000;

  /// Adds a session that has logged in. A member only counts, and gets no
  /// rounds, because it gets the pushes as a member.
  void add(session_ptr x, bool is_member);

  /// Removes a session, which also gives up the waiting pushes. Returns false
  /// if it did not watch.
  bool remove(connection_id session);

  /// Removes and returns the sessions of the uids that `gone` selects. They
  /// still get the waiting pushes, and then `last` if that is not null.
  std::vector<session_ptr>
  remove_users(const std::function<bool(std::string_view)>& gone,
               std::shared_ptr<push_content> last = nullptr);

  /// Returns the errors that `ask` has for the uids, each once.
  std::set<errc>
  objections(const std::function<errc(std::string_view)>& ask) const;

  /// Notes who is a member. Call it after each change of the members.
  void review_members(const subscriber_set& members);

  bool empty() const {
    return watchers_.empty();
  }

  std::size_t size() const {
    return watchers_.size();
  }

  /// Keeps `x` for a later round, unless nobody watches.
  void gather(std::shared_ptr<const push_content> x);

  /// Returns the earliest time of the next round, if pushes wait.
  std::optional<std::int64_t> due_ms() const;

  /// Takes the next round, in one part for each pusher. All connections without
  /// encryption are in one part. A session can be in another part next time, so
  /// the previous round must have ended.
  std::vector<watcher_round> take_round(std::int64_t now_ms);

  /// Returns all who get rounds, also those who left while pushes waited.
  const std::vector<watcher_list>& parts();

private:
  /// Returns the `from` of a session that begins to watch now.
  std::uint64_t start_for(bool is_member) const {
    return is_member ? watcher::for_ever : queue_.next();
  }

  void end_here(const watcher& x);

  std::unordered_map<connection_id, watcher> watchers_;
  std::vector<watcher> leaving_;
  /// Empty after a change, so that it keeps no closed session in memory.
  std::vector<watcher_list> parts_;
  round_queue queue_;
};

} // namespace jindou::actors
