#pragma once

#include "actors/http/webhooks/notify/notify_feed.hpp"
#include "tests/unit/actors/webhooks/feed_world.hpp"

namespace jindou::actors::webhooks {

/// Adds to `feed_world` what the tests of `msg.notify` share.
class notify_world : public feed_world {
protected:
  /// Starts the feed, as after a crash if one is running.
  void start(hook which = hook::notify) {
    skipped.emplace(services, std::vector<group_id>{1, 2}, std::vector{which});
    restart(std::make_unique<notify_feed>(services, which, logs_now(which),
                                          *skipped));
  }

  /// Stores a message in a channel of type 2 (group), and returns its id.
  message_id say(const std::string& channel, std::string text,
                 group_id group = 1) {
    auto& x = store(group, std::move(text), {channel_type::group, channel});
    return x.stored.body.message_id = (1'000'000ULL * group) + x.index;
  }

  texts store_many(group_id group, std::size_t n) {
    texts res(n);
    for (std::size_t i = 0; i < n; ++i)
      store(group, res[i] = std::to_string(i));
    return res;
  }

  void allow_refusals(std::uint32_t n) {
    test::edit(services.config)->webhook.refusals_max = n;
  }

  std::optional<skipped_list> skipped;
};

} // namespace jindou::actors::webhooks
