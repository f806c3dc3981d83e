#pragma once

#include "actors/channel/channel_lists.hpp"
#include "actors/channel/channel_options.hpp"
#include "messages/pools/push.hpp"

#include <atomic>
#include <cstdint>
#include <memory>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// Hands the messages of one channel to the pushers: those of one turn
/// together, each receiver in its lane.
class fan_out {
public:
  void start(channel_services_ptr services, std::uint64_t first_lane) {
    services_ = std::move(services);
    first_lane_ = first_lane;
  }

  /// Keeps messages for the next `flush`, as far as one push holds them.
  void gather(std::shared_ptr<push_content> content, channel_lists& to);

  /// What decides whether messages can share a push.
  struct kind {
    const channel_key& channel;
    std::string_view channel_id;
    bool foreign = false;
    std::size_t bytes = 0;
  };

  /// The same for one message, which the caller adds to what is returned.
  push_content& place_for(const kind& x, channel_lists& to);

  /// Pushes what was gathered: at the end of a turn, and before `to` changes.
  void flush(channel_lists& to);

  /// Pushes behind what was gathered, and merges it with nothing.
  void push_alone(std::shared_ptr<push_content> content, channel_lists& to);

  /// Pushes at once.
  void push_to(const std::shared_ptr<const push_content>& content,
               const std::vector<subscriber_set::part>& parts);

  bool has_gathered() const {
    return gathered_ != nullptr;
  }

  /// Whether no push is under way: receivers may change their lanes.
  bool quiet() const {
    return under_way_->load() == 0;
  }

private:
  bool fits(const kind& x) const;
  void push_in_pieces(push_batch all);
  void push_part(push_batch part, std::int64_t places = 1);

  channel_services_ptr services_;
  std::uint64_t first_lane_ = 0;
  std::shared_ptr<push_content> gathered_;
  std::size_t gathered_bytes_ = 0;
  std::shared_ptr<std::atomic<std::int64_t>> under_way_
    = std::make_shared<std::atomic<std::int64_t>>(0);
};

} // namespace jindou::actors
