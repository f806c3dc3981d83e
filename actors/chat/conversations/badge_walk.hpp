#pragma once

#include "messages/chat/push/push_facts.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

/// Finds the newest chats of a user, among which the badge counts. Pure.
namespace jindou::actors {

/// The number of newest chats that a badge covers.
constexpr std::size_t badge_chats_max = 100;

/// What a walk has learned about a long list.
struct newest_chats {
  std::vector<channel_key> channels = {};
  /// At `position`, no other chat had a newer message than this one.
  message_id others_up_to = 0;
  /// See `badge_page::position`.
  std::uint64_t position = 0;
  /// The length of the whole list.
  std::size_t pages = 0;
};

/// The results of the last walks through long lists on this node, by uid.
using badge_memory = std::map<std::string, newest_chats>;

/// Reads the pages for one badge. Of a list that it remembers, it reads only
/// the newest chats and those that have changed since.
class badge_walk {
public:
  /// A shorter list is read whole each time.
  static constexpr std::size_t remembered_pages_min = 10;

  /// They take about 20 MB.
  static constexpr std::size_t remembered_users_max = 2'000;

  /// `memory` must outlive the walk. Walks of one user may overlap.
  badge_walk(std::string uid, badge_memory& memory);

  const fetch_badge_page& query() const {
    return query_;
  }

  /// Takes the response to `query`. Returns false if another one must follow.
  bool add(badge_page page);

  /// Returns at least the `badge_chats_max` newest chats, in any order.
  std::vector<badge_chat> take();

private:
  bool add_changes(badge_page page);
  void add_chats(std::vector<badge_chat> some);
  void start_again();

  badge_memory* memory_;
  fetch_badge_page query_;
  /// Its `channels` are those of `chats_`.
  newest_chats known_;
  std::vector<badge_chat> chats_;
  std::size_t steps_ = 0;
};

} // namespace jindou::actors
