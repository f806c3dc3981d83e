#include "actors/http/api/conversations/unread_total.hpp"

#include "actors/http/api/conversations/chat_filter.hpp"
#include "actors/http/api/conversations/conversation_endpoints.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/social_reads.hpp"
#include "messages/marks/inbox_marks.hpp"

#include <algorithm>
#include <functional>
#include <span>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

/// Each chat needs a read of its newest message, which can have 1 MiB.
constexpr std::size_t unread_chats_at_once = 16;

struct unread_sum {
  std::uint64_t messages = 0;
  std::uint64_t chats = 0;
  /// The JSON object of each unread chat, also of a muted or archived one.
  std::vector<std::string> rows = {};
};

void add_unread_chat(std::string_view uid, const conversation_view& of,
                     const history& found, bool mute, unread_sum& to) {
  const auto count = unread_with_mark(of, found);
  if (count == 0)
    return;
  const auto archived = is_archived(of, found.last_seq, mute);
  if (!mute && !archived) {
    to.messages += count;
    ++to.chats;
  }
  json_object row;
  row.text("channel_id", shown_to(uid, of.channel))
    .number("channel_type", of.channel.type)
    .number("unread", reading_of(of, found).unread)
    .number("last_msg_seq", newest_of(found))
    .number("mute", mute ? 1 : 0);
  if (archived)
    row.number("archived", 1);
  if (is_marked_unread(of, found.own_seq))
    row.number("marked_unread", 1);
  to.rows.push_back(row.end());
}

waiting<errc> add_unread_chats(http_call& call, const std::string& uid,
                               std::span<const listed_conversation> some,
                               const settings_by_channel& settings,
                               unread_sum& to) {
  std::vector<history_range> ranges;
  for (const auto& x : some)
    ranges.push_back(deciding_range(uid, x.of, x.end.last_seq, 1));
  call.renew_deadline();
  const auto found = co_await read_applied_all(call, ranges);
  for (std::size_t i = 0; i < some.size(); ++i) {
    if (!found[i])
      co_return found[i].error();
    const auto own = settings.find(some[i].of.channel);
    add_unread_chat(uid, some[i].of, *found[i],
                    own != settings.end() && own->second.mute, to);
  }
  co_return errc::none;
}

waiting<result<unread_sum>> sum_unread(http_call& call, std::string uid) {
  conversation_sync_request by;
  by.uid = uid;
  by.only_new = true;
  by.only_unread = true;
  by.with_marked = true;
  const auto all = co_await find_conversations(call, by);
  if (!all)
    co_return all.error();
  std::vector<channel_key> channels(all->size());
  std::ranges::transform(*all, channels.begin(),
                         [](const auto& x) { return x.of.channel; });
  const auto settings = co_await read_settings(call, uid, std::move(channels));
  if (!settings)
    co_return settings.error();
  unread_sum res;
  for (std::span left{*all}; !left.empty();) {
    const auto some = left.first(std::min(unread_chats_at_once, left.size()));
    left = left.subspan(some.size());
    const auto e = co_await add_unread_chats(call, uid, some, *settings, res);
    if (e != errc::none)
      co_return e;
  }
  co_return res;
}

} // namespace

unread_total_request parse_unread_total(json_fields& x) {
  return {parse_uid(x), x.flag("per_chat")};
}

json_response answer_unread_total(http_call& call,
                                  unread_total_request request) {
  const auto sum = co_await sum_unread(call, std::move(request.uid));
  if (!sum)
    co_return unavailable_for(sum.error());
  json_object res;
  res.number("unread", sum->messages).number("chats", sum->chats);
  if (request.per_chat)
    res.array("conversations", sum->rows, std::identity{});
  co_return res.end();
}

} // namespace jindou::actors::http
