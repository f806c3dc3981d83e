#pragma once

#include "messages/chat/groups/social_queries.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/pools/views.hpp"

#include <set>
#include <span>
#include <string>
#include <vector>

/// Decides who succeeds the owner of a user group. Pure.
namespace jindou {

/// The subscribers whom the commands of one request remove from a channel.
class member_departure {
public:
  explicit member_departure(std::span<const command::any> commands);

  /// True if no succession can follow.
  bool empty() const {
    return !resets_ && uids_.empty();
  }

  bool removes(const std::string& uid) const {
    return uids_.contains(uid) != resets_;
  }

  /// Returns the members who stay, and then those whom a reset adds.
  std::vector<successor_candidate>
  left_of(std::vector<successor_candidate> members) const;

private:
  /// If it is true, `uids_` has those who stay. Only the first command of a
  /// reset counts, because the succession is a part of its log entry.
  bool resets_ = false;
  std::set<std::string> uids_;
};

/// Finds the first candidate who can manage the group. If there is none, a user
/// who has never logged in comes before a banned one.
class successor_choice {
public:
  /// Shape: the view was read with `fetch_user::with_revocation`.
  void consider(const successor_candidate& x, const user_view& user);

  /// True if no later candidate can win.
  bool is_final() const {
    return best_ == fitness::fit;
  }

  /// Returns "" before the first candidate.
  const std::string& uid() const {
    return uid_;
  }

private:
  enum class fitness : std::uint8_t { nobody, banned, never_seen, fit };

  fitness best_ = fitness::nobody;
  std::string uid_;
};

} // namespace jindou
