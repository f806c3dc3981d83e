#include "actors/http/api/conversations/unread_filter.hpp"

#include "actors/http/api/conversations/chat_filter.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/users/group_line_type.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::actors::http {

namespace {

/// Asks for the newest message, and for an answer to it that has expired.
history_range last_word_range(const std::string& uid,
                              const listed_conversation& x) {
  history_range out{x.of.channel, x.end.newest(), x.end.newest(), 1};
  if (x.marked)
    return deciding_range(uid, x.of, x.end.last_seq, 1);
  if (x.end.expired != 0) {
    out.own_of = uid;
    out.own_above = x.end.newest();
  }
  return out;
}

/// True if the messages before `x` decide whether its chat is unread for `uid`.
bool says_nothing_of_reading(const command::append_message& x,
                             const std::string& uid) {
  return is_quiet_group_line(x)
         || (x.from_uid == uid
             && (x.flags & command::append_flags::keeps_unread) != 0);
}

/// Drops those of `all` in which only such messages are new.
waiting<errc> drop_only_quiet(node_call& call, const std::string& uid,
                              std::vector<listed_conversation>& all) {
  std::vector<history_range> ranges;
  ranges.reserve(all.size());
  for (const auto& x : all)
    ranges.push_back(deciding_range(uid, x.of, x.end.last_seq, 1));
  const auto found = co_await read_applied_all(call, ranges);
  std::vector<listed_conversation> unread;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (!found[i] && !is_down(found[i].error()))
      co_return found[i].error();
    if (found[i] && reading_of(all[i].of, *found[i]).unread != 0)
      unread.push_back(std::move(all[i]));
  }
  all = std::move(unread);
  co_return errc::none;
}

/// With `quiet`, the earlier messages decide whether the chat is unread.
enum class chat_end : std::uint8_t { read, unread, quiet };

chat_end chat_end_of(const std::string& uid, const listed_conversation& x,
                     const history& found) {
  if (x.marked)
    return unread_with_mark(x.of, found) != 0 ? chat_end::unread
                                              : chat_end::read;
  if (found.own_seq > x.end.newest())
    return chat_end::read;
  // The sender of a corrupt message is not known.
  if (found.messages.empty())
    return chat_end::unread;
  const auto& last = found.messages.back().body;
  if (says_nothing_of_reading(last, uid))
    return chat_end::quiet;
  return last.from_uid == uid ? chat_end::read : chat_end::unread;
}

} // namespace

waiting<errc> keep_unread(node_call& call, const std::string& uid,
                          std::vector<listed_conversation>& all) {
  std::vector<history_range> ranges;
  ranges.reserve(all.size());
  for (const auto& x : all)
    ranges.push_back(last_word_range(uid, x));
  auto found = co_await read_applied_all(call, ranges);
  std::vector<listed_conversation> open;
  std::vector<listed_conversation> with_quiet_end;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (!found[i] && !is_down(found[i].error()))
      co_return found[i].error();
    const auto end
      = found[i] ? chat_end_of(uid, all[i], *found[i]) : chat_end::read;
    if (end != chat_end::read)
      (end == chat_end::quiet ? with_quiet_end : open)
        .push_back(std::move(all[i]));
  }
  const auto e = co_await drop_only_quiet(call, uid, with_quiet_end);
  std::ranges::move(with_quiet_end, std::back_inserter(open));
  all = std::move(open);
  co_return e;
}

} // namespace jindou::actors::http
