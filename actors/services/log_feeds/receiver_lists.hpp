#pragma once

#include "actors/services/log_feeds/feed.hpp"

#include <map>
#include <tuple>
#include <vector>

namespace jindou::actors::webhooks {

/// A list of uids, split into immutable parts that can be shared without
/// copying.
using uid_parts = std::vector<std::shared_ptr<const std::vector<std::string>>>;

/// Adds the receivers that the id of a channel names: the two users of a person
/// channel, or a visitor.
void add_named_receivers(const channel_key& x,
                         std::vector<std::string_view>& uids);

/// Reads and caches the subscribers of channels from the applied state. A list
/// is read once and reused until it changes.
class receiver_lists {
public:
  /// The number of subscribers per read. A read blocks the applier for about
  /// 0.2 ms.
  static constexpr std::size_t page_size = 500;

  using list_ptr = std::shared_ptr<const std::vector<list_member>>;
  using found_fun = std::function<void(const result<list_ptr>&)>;

  explicit receiver_lists(const feed_services& services) : services_(services) {
    // nop
  }

  /// Calls `found` once with the subscribers of `channel`. If no read is
  /// needed, it does so before this function returns. With `with_observers`,
  /// the list begins with those.
  void find(const channel_key& channel, found_fun found,
            bool with_observers = false);

private:
  /// The channel type, the channel id, the version of the channel's lists, and
  /// `with_observers`.
  using key = std::tuple<std::uint8_t, std::string, std::uint64_t, bool>;

  struct entry {
    std::shared_ptr<std::vector<list_member>> members
      = std::make_shared<std::vector<list_member>>();
    /// The callbacks that wait for this list. It is non-empty exactly while the
    /// list is being read.
    std::vector<found_fun> askers;
  };

  waiting<void> read(key of);
  waiting<errc> add_subscribers(channel_key channel, entry& to);
  waiting<errc> add_observers(channel_key channel, entry& to);
  void add(list_member x, entry& to);

  const feed_services& services_;
  std::map<key, entry> lists_;
  std::size_t bytes_ = 0;
};

} // namespace jindou::actors::webhooks
