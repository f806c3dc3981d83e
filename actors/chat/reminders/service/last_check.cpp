#include "actors/chat/reminders/service/last_check.hpp"

#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/search/search_payload.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::reminders {

namespace {

/// `now` is the history at `seq`, with deleted messages.
void apply_change(unread_chat& to, message_seq seq, const history& now) {
  using namespace device_push;
  const auto x = std::ranges::find(
    to.messages, seq, [](const unread_message& one) { return one.note.seq; });
  if (!now.messages.empty() && !now.messages.front().deleted) {
    // The text of a stream does not come from its payload.
    if (const auto& body = now.messages.front().body;
        !search::has_streams(body))
      x->take_content(body.payload, {});
    return;
  }
  const push_message gone{to.channel, seq, x->id};
  to.skipped.emplace_back(
    waiting_push{.message = std::make_shared<push_message>(gone),
                 .first_seq = seq},
    now.messages.empty() ? skip_cause::expired : skip_cause::recalled);
  to.messages.erase(x);
  --to.unread;
}

} // namespace

/// One query covers all messages. Only those that have changed are read.
waiting<result<void>> apply_last_changes(node_call call, reminder& x) {
  fetch_readable query;
  for (const auto& chat : x.chats)
    for (const auto& one : chat.messages)
      query.messages.push_back({chat.channel, one.note.seq});
  const auto asked = query.messages;
  CO_TRY(as_sent, co_await call.read(std::move(query)));
  std::vector<history_range> changed;
  for (std::size_t i = 0; i < asked.size(); ++i)
    if (!as_sent[i]) {
      changed.push_back({asked[i].channel, asked[i].seq, asked[i].seq, 1});
      changed.back().with_deleted = true;
    }
  const auto pages = co_await read_applied_all(call, changed);
  for (std::size_t i = 0; i < pages.size(); ++i) {
    if (!pages[i])
      co_return pages[i].error();
    const auto chat
      = std::ranges::find(x.chats, changed[i].channel, &unread_chat::channel);
    apply_change(*chat, changed[i].first, *pages[i]);
  }
  std::erase_if(x.chats, [](const auto& one) { return one.messages.empty(); });
  co_return result<void>{};
}

} // namespace jindou::actors::reminders
