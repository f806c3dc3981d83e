#pragma once

#include "messages/pools/views.hpp"

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The order of the chats in /conversation/page. Pure.
namespace jindou::actors::http {

/// The place of a chat in the list. A higher rank comes first. It is the same
/// on every node.
struct chat_rank {
  std::uint64_t pinned = 0;
  /// The id of the last message, which rises with the time.
  std::uint64_t activity = 0;
  /// The hash of the channel, which orders chats with the same activity.
  std::uint64_t channel = 0;

  /// Returns no value unless `text` has the form of `text()`.
  static std::optional<chat_rank> parse(std::string_view text);

  std::string text() const;

  auto operator<=>(const chat_rank&) const = default;
};

/// Returns the rank of a chat. If the user can see no message in it, the last
/// change of the conversation counts as its activity.
chat_rank rank_chat(const conversation_view& of, const channel_end& end,
                    bool pinned);

struct ranked_chat {
  conversation_view of;
  chat_rank rank;
};

/// Keeps the highest chats below a rank. It holds only one page in memory,
/// because a user may have very many chats.
class ranked_chats {
public:
  /// Without `after`, the page is the first one.
  ranked_chats(std::optional<chat_rank> after, std::size_t page_size)
      : after_(after), page_size_(page_size) {
    // nop
  }

  /// True if a chat of this rank can still change the result.
  bool wants(const chat_rank& x) const;

  void add(std::vector<ranked_chat> some);

  /// True if another page follows.
  bool has_more() const {
    return kept_.size() > page_size_;
  }

  /// Returns the page, the highest rank first.
  std::vector<ranked_chat> page() const;

private:
  std::optional<chat_rank> after_;
  std::size_t page_size_;
  /// It is sorted, and has up to one chat more than a page.
  std::vector<ranked_chat> kept_;
};

} // namespace jindou::actors::http
