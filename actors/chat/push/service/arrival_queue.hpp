#pragma once

#include "actors/chat/push/service/push_rules.hpp"

#include <deque>
#include <map>

namespace jindou::actors::device_push {

/// Turns messages into one push for each receiver. A message to a group is
/// small until then, so many can wait here while the feed reads on and finds
/// the direct messages and mentions. The messages of one chat keep their order
/// for each receiver. Pure.
class arrival_queue {
public:
  /// At this size, the feed stops reading the log. It is enough for about 300
  /// groups with 1,000 members.
  static constexpr std::size_t bytes_max = 16 << 20;

  struct addressed_push {
    std::string uid;
    waiting_push push;
  };

  void add(arrival x, std::int64_t now_ms);

  /// Returns the next push, if any. With `only_first`, it returns one of the
  /// others only for every three that have passed them.
  std::optional<addressed_push> take(bool only_first);

  /// Returns for how long the oldest message to a group has waited.
  std::int64_t late_ms(std::int64_t now_ms) const {
    return order_.empty() ? 0 : now_ms - order_.front().second;
  }

  bool empty() const {
    return first_.empty() && order_.empty();
  }

  bool has_room() const {
    return first_.empty() && passers_ < passers_per_turn && bytes_ < bytes_max;
  }

  /// The memory of the messages to groups. The other pushes leave at once.
  std::size_t bytes() const {
    return bytes_;
  }

private:
  static constexpr std::size_t passers_per_turn = 3;

  struct group {
    /// The oldest is first.
    std::deque<arrival> waiting = {};
    /// The number of messages that have left `waiting`.
    std::size_t passed = 0;
    /// For each mentioned user, the number of messages that went ahead.
    std::map<std::string, std::size_t, std::less<>> served = {};
  };
  using group_map = std::map<channel_key, group>;

  void serve_ahead(group& in, const std::string& uid);
  std::optional<addressed_push> take_of_group();
  void pop_oldest();

  std::deque<addressed_push> first_;
  group_map groups_;
  /// The group and the time of each waiting message. The oldest is first.
  std::deque<std::pair<group_map::iterator, std::int64_t>> order_;
  /// The receivers that the oldest message has left, once it has begun.
  std::optional<std::vector<std::string_view>> receivers_;
  /// The pushes that have passed the groups since these had their share. The
  /// share comes afterwards, or a later message could pass a mention.
  std::size_t passers_ = 0;
  std::size_t bytes_ = 0;
};

} // namespace jindou::actors::device_push
