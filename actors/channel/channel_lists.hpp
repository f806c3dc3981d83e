#pragma once

#include "actors/channel/listener_set.hpp"
#include "actors/channel/subscriber_set.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// Whether the receivers of a channel are the two uids in its id.
inline bool has_two_ends(const channel_key& x) {
  return x.type == channel_type::person || x.type == channel_type::agent;
}

/// The `lease::lists_mark` of lists that were read at a version of their slot.
constexpr std::uint32_t lists_mark_of(std::uint64_t version) {
  return static_cast<std::uint32_t>(version << 1 | 1);
}

/// The record and the lists of a channel, and the sessions that listen: who may
/// send, and who receives. A command channel has those of its base. Pure.
///
/// `may_move` says that no push is under way. While one is, receivers keep
/// their lanes: the next message must not overtake it.
class channel_lists {
public:
  /// Whose they are: the channel without the command suffix.
  channel_key key;

  /// Replaces record and lists with what was read.
  void assign(const channel_view& x, bool may_move);

  /// Does to them what apply has done.
  void edit(std::span<const command::any> commands,
            std::span<const command::applied> results, bool may_move);

  /// `command::channel_flags`.
  std::uint32_t flags() const {
    return flags_;
  }

  const subscriber_set& subscribers() const {
    return subscribers_;
  }

  /// What the lists say of a sender.
  errc ask_as_sender(std::string_view uid) const;

  /// Decides a SUB or an UNSUB.
  errc subscribe(subscription& x);
  errc unsubscribe(const subscription& x);

  bool has_listeners() const {
    return listeners_ && !listeners_->empty();
  }

  /// Users that get every message, and further sessions that do, by lane.
  std::vector<subscriber_set::part> receivers(bool may_move);
  std::span<const listener_set::part> listeners(bool may_move);

  /// One "name value" per line.
  std::string describe() const;

private:
  subscriber_set& list_of(command::list which);
  void edit_one(const command::any& x, bool may_move);
  void review_listeners();
  errc ask_as_listener(std::string_view uid, std::uint32_t flags) const;
  bool is_receiver(std::string_view uid) const;

  std::uint32_t flags_ = 0;
  subscriber_set subscribers_;
  subscriber_set denied_;
  subscriber_set allowed_;
  /// Sessions that have subscribed to a data channel; null: none has.
  std::unique_ptr<listener_set> listeners_;
};

} // namespace jindou::actors
