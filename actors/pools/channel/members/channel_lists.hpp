#pragma once

#include "actors/pools/channel/delivery/listener_set.hpp"
#include "actors/pools/channel/members/subscriber_set.hpp"
#include "messages/chat/groups/commands/group_commands.hpp"
#include "messages/chat/groups/social_rules.hpp"
#include "messages/options.hpp"
#include "messages/policy/read_rule.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::actors {

/// Returns a tag that identifies which version of the member lists a channel
/// actor has. The tag is stored in `lease::lists_mark`. `version` is the change
/// counter of the channel's slot (its hash partition) when the lists were read.
/// The result is never 0, which means "no lists".
constexpr std::uint32_t lists_mark_of(std::uint64_t version) {
  return static_cast<std::uint32_t>(version << 1 | 1);
}

/// Caches a channel's settings (its record), its member lists, and the sessions
/// that have subscribed with SUB (listeners). It knows which users receive. A
/// command channel uses the record and lists of its base channel. Pure.
///
/// The receivers are split into lanes, and one pusher actor serves each lane in
/// order. The parameter `may_move` allows receivers to change their lane. It is
/// true only if no push is in flight, because the next message could otherwise
/// overtake that push.
class channel_lists {
public:
  /// The channel that owns the lists. For a command channel, this is its base
  /// channel, whose id has no command suffix.
  channel_key key;

  /// The tenants decide who may watch. If it is null, there are none.
  const shared_options* config = nullptr;

  /// The rows of `key` in the tables with `cached_by_channel`. They are valid
  /// whenever the lists are. Only `assign_rows` changes them.
  keyed::channel_rows rows;

  /// Replaces the cached channel record and member lists with the data `x` that
  /// was read from the store.
  void assign(const channel_view& x, bool may_move);

  void assign_rows(const keyed::channel_rows& x);

  /// Updates the record and the lists with applied commands. Commands that
  /// failed are skipped.
  void edit(std::span<const command::any> commands,
            std::span<const command::applied> results, bool may_move);

  /// Notes that a `group_create` has stored the record of a user group.
  void note_record();

  /// Notes a `group_silence`, after which every group has roles.
  void note_silence() {
    has_roles_ = true;
  }

  /// Returns the `command::channel_flags` of the channel record.
  std::uint32_t flags() const {
    return flags_;
  }

  /// Returns `jindou::is_crowd` for the channel.
  bool is_crowd() const;

  /// Returns the wait of the slow mode, or 0.
  std::uint32_t slow_seconds() const {
    return slow_seconds_;
  }

  /// Returns the version of the lists at the last `assign`. A command channel
  /// gets every change that way.
  std::uint64_t assigned_version() const {
    return assigned_version_;
  }

  /// Returns the subscribers and the observers. They are one set, so that a
  /// user who moves between them keeps the lane.
  const subscriber_set& readers() const {
    return readers_;
  }

  /// Returns what the record and the lists say about a user, for the policy.
  member_facts facts_of(std::string_view uid) const;

  /// Returns the users on the deny list who may read the channel.
  std::vector<std::string> muted_readers() const;

  /// These two functions handle a SUB and an UNSUB request. They return
  /// `errc::none` or the reason for the rejection.
  errc subscribe(subscription& x);
  errc unsubscribe(const subscription& x);

  /// Returns false if the session did not listen.
  bool remove_listener(connection_id session);

  /// Returns true if a watcher has come or gone since the last call.
  bool take_watcher_news() {
    return std::exchange(has_watcher_news_, false);
  }

  bool has_listeners() const {
    return listeners_ && !listeners_->empty();
  }

  /// Returns the sessions that watch, or null if none ever did.
  listener_set* listeners() {
    return listeners_.get();
  }

  /// Returns the users that get every message. The result is split into parts
  /// (lanes), and one pusher actor serves each part.
  std::vector<subscriber_set::part> receivers(bool may_move);

  /// Returns `receivers` without the observers.
  std::vector<subscriber_set::part> participants();

  /// Returns the sizes of the lists for the shell, as one "name value" pair per
  /// line.
  std::string describe() const;

  /// True if the user gets the messages without a SUB.
  bool is_receiver(std::string_view uid) const;

private:
  subscriber_set& list_of(command::list which);
  void edit_one(const command::any& x, bool may_move);
  void edit_settings(const command::flags_put& x);
  void start_empty(std::uint32_t flags, bool may_move);
  void clear(command::list which, bool may_move);
  void edit_observers(const command::any& x);
  void review_listeners(bool may_end = true);
  bool keeps_listeners() const;
  errc ask_as_listener(std::string_view uid) const;

  std::uint32_t flags_ = 0;
  std::uint32_t slow_seconds_ = 0;
  bool has_roles_ = false;
  std::uint64_t assigned_version_ = 0;
  subscriber_set readers_;
  subscriber_set denied_;
  subscriber_set allowed_;
  /// Sorted.
  std::vector<std::string> observers_;
  /// The uids of the `barred_row`s, sorted.
  std::vector<std::string> barred_;
  /// The hashes of the `kept_bar_row`s, sorted.
  std::vector<std::string> kept_bars_;
  /// The sessions that have subscribed to a data channel or a public group.
  /// Null until the first session subscribes.
  std::unique_ptr<listener_set> listeners_;
  bool has_watcher_news_ = false;
};

} // namespace jindou::actors
