#pragma once

#include "actors/channel/channel_lists.hpp"
#include "actors/channel/channel_options.hpp"
#include "actors/channel/fan_out.hpp"
#include "actors/channel/view_reader.hpp"
#include "actors/waiting_line.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <span>

namespace jindou::actors {

/// The side of a CHANNEL that follows the log, whoever writes it: its lists and
/// last seq as far as they are applied at this node, and the pushes to the
/// sessions of this node, in that order.
class channel_follower {
public:
  /// Names the connection that sent a record of the channel's own proposal.
  using origin_fun = std::function<connection_id(std::size_t place)>;

  void start(channel_actor::pointer self, const channel_services_ptr& services,
             channel_key key);

  /// Takes the answer to a question of `reader`.
  void take(const channel_fetched& x);

  /// Changes the lists, or pushes.
  void take(const channel_news& x, const origin_fun& origin_of);

  /// Takes what apply has said of messages.
  void count(std::span<const command::applied> results);

  /// Does to the lists what apply has done.
  void edit(std::span<const command::any> commands,
            std::span<const command::applied> results);

  /// Pushes to `receivers` at once; if null, to those of the channel with the
  /// next `flush`.
  void push(std::shared_ptr<push_content> content,
            const subscriber_set::part& receivers);

  /// Passes on what the log does not bring to other nodes and to webhooks.
  void pass_on(const push_content& content,
               const subscriber_set::part& receivers);

  /// Keeps a `remote_push` until the lists are known and the message in front
  /// of it is applied here.
  void hold(channel_delivery_ptr x);

  /// Gives up those that came before `limit_ms`.
  void drop_late(std::int64_t limit_ms);

  /// Ends a turn: pushes all that may be pushed.
  void flush();

  /// Say `next`, or what `reader` says while it asks.
  step need_lists(std::int64_t arrived_ns) {
    return reader.need_lists(lists.key, arrived_ns);
  }
  step need_last_seq(std::int64_t arrived_ns) {
    return knows_last_seq_ ? step::next()
                           : reader.ask_last_seq(key_, arrived_ns);
  }

  const channel_key& key() const {
    return key_;
  }

  std::uint64_t hash() const {
    return hash_;
  }

  /// False of a command channel.
  bool owns_lists() const {
    return owns_lists_;
  }

  std::uint32_t chan_no() const {
    return chan_no_;
  }

  message_seq last_seq() const {
    return last_seq_;
  }

  view_reader reader;
  channel_lists lists;
  fan_out pushes;

private:
  struct held_push {
    channel_delivery_ptr x;
    std::int64_t since_ms = 0;
  };

  void assign(const channel_view& x);
  void edit_by(const channel_news& x);
  void push_entries(const channel_news& x, const origin_fun& origin_of);
  step turn_of(const channel_delivery& x);
  void release_held();

  const channel_services* services_ = nullptr;
  channel_key key_;
  std::uint64_t hash_ = 0;
  bool owns_lists_ = true;
  bool knows_last_seq_ = false;
  std::uint32_t chan_no_ = 0;
  message_seq last_seq_ = 0;
  waiting_line<held_push> held_;
};

} // namespace jindou::actors
