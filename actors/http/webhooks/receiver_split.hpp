#pragma once

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::webhooks {

/// Divides the receivers of one `msg.offline` event among several requests, if
/// one request is too large. The list is computed again for each request, so
/// the progress is the highest uid that the back end has accepted. Pure.
class receiver_split {
public:
  /// True once a request was too large.
  bool active() const {
    return size_max_ != 0;
  }

  /// Removes all uids but those of the next request.
  void select(std::vector<std::string_view>& uids) {
    if (active())
      std::erase_if(uids, [this](auto x) { return x <= accepted_to_; });
    selected_to_.clear();
    if (active() && uids.size() > size_max_) {
      auto last = uids.begin() + static_cast<std::ptrdiff_t>(size_max_ - 1);
      std::nth_element(uids.begin(), last, uids.end());
      selected_to_ = *last;
      uids.resize(size_max_);
    }
    selected_ = uids.size();
  }

  /// Records that the back end accepted the selected uids. Returns true if
  /// further uids remain.
  bool accept() {
    accepted_to_ = selected_to_;
    return !selected_to_.empty();
  }

  /// Halves the requests after one of `body_bytes` was too large. Returns false
  /// if the uids are only a small part of it. Every request repeats the
  /// message, so a large one would otherwise be sent once for each receiver.
  bool halve(std::size_t body_bytes, std::size_t message_bytes) {
    if (selected_ < 2 || body_bytes < message_bytes + (message_bytes / 8))
      return false;
    size_max_ = (selected_ + 1) / 2;
    return true;
  }

private:
  std::size_t size_max_ = 0, selected_ = 0;
  std::string accepted_to_;
  /// The highest selected uid. It is empty if no uid remains after it.
  std::string selected_to_;
};

} // namespace jindou::actors::webhooks
