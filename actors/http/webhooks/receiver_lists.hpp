#pragma once

#include "actors/http/webhooks/feed.hpp"

#include <map>
#include <tuple>
#include <vector>

namespace jindou::actors::webhooks {

/// Uids in parts that are shared with whoever keeps them.
using uid_parts = std::vector<std::shared_ptr<const std::vector<std::string>>>;

/// Who gets the messages of a channel, by its id and its applied subscribers.
/// A list is read once for all messages that come until it changes.
class receiver_lists {
public:
  /// Read at once, while all that is to be applied waits: some 0.2 ms.
  static constexpr std::size_t page_size = 500;

  using found_fun = std::function<void(const result<uid_parts>&)>;

  explicit receiver_lists(const feed_services& services) : services_(services) {
    // nop
  }

  /// Calls back once, within this call if nothing must be read.
  void find(const channel_key& channel, found_fun found);

private:
  /// Type, id and version.
  using key = std::tuple<std::uint8_t, std::string, std::uint64_t>;

  struct entry {
    uid_parts parts;
    /// Not empty while it is read.
    std::vector<found_fun> askers;
  };

  void read(const key& of, std::string after);
  void on_page(const key& of, result<std::vector<list_member>> page);

  const feed_services& services_;
  std::map<key, entry> lists_;
  std::size_t bytes_ = 0;
};

} // namespace jindou::actors::webhooks
