#pragma once

#include "actors/chat/push/service/push_rules.hpp"

#include <deque>
#include <map>

namespace jindou::actors::device_push {

/// Paces the mentions of all in groups above `push.members-max`, and the posts
/// in those that are read-only. Their members get the push page by page, so the
/// pushes of other chats do not wait. Pure.
class large_mentions {
public:
  /// All groups together get one page in this time: 500 members per second.
  static constexpr std::int64_t page_ms = 100;
  static constexpr std::size_t page_size = 50;

  /// The number of mentions in an hour, of all groups.
  static constexpr std::size_t hourly_max = 1'000;

  /// The number of groups whose posts are under way.
  static constexpr std::size_t posting_groups_max = 1'000;

  struct mention {
    arrival what;
    /// The members up to this uid have got it.
    std::string after = {};
    bool is_post = false;
  };

  /// With `keeps_holds`, a new leader begins a mention again.
  explicit large_mentions(bool keeps_holds = false)
      : keeps_holds_(keeps_holds) {
    // nop
  }

  /// Returns false beyond the limit of the group, or of all groups.
  bool add(arrival x, std::int64_t now_ms);

  /// While a post of the group is under way, only the newest further one waits.
  /// Returns false beyond the limit.
  bool add_post(arrival x);

  /// Removes the mention whose turn it is, if a page is due.
  std::optional<mention> take_due(std::int64_t now_ms);

  /// Returns the receivers in `page`, which has the members after `x.after`.
  /// Those whom the message names get their push in the usual way. Unless this
  /// was the last page, `x` waits for its next turn.
  std::vector<std::string> pass(mention x, std::vector<list_member> page);

  /// Ends `x` before its last page.
  void drop(const mention& x);

  /// Lets `x` wait for its next turn.
  void put_back(mention x) {
    waiting_.push_back(std::move(x));
  }

  bool empty() const {
    return waiting_.empty();
  }

private:
  bool keeps_holds_;
  /// The time and the group of each mention of the last hour.
  std::deque<std::pair<std::int64_t, channel_key>> recent_;
  std::deque<mention> waiting_;
  /// The next post, if any, of each group that has one under way.
  std::map<channel_key, std::optional<arrival>> next_posts_;
  std::int64_t next_ms_ = 0;
};

} // namespace jindou::actors::device_push
