#include "actors/chat/conversations/api/unread_total.hpp"

#include "actors/chat/conversations/api/conversation_endpoints.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/labels.hpp"
#include "messages/chat/groups/notes_json.hpp"
#include "messages/policy/attention.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

struct badge_count {
  std::uint64_t messages = 0;
  std::uint64_t chats = 0;

  void add(const policy::attention& x, bool is_new_chat) {
    // A mark alone counts as one message.
    messages += std::max<message_seq>(x.unread, 1);
    chats += is_new_chat ? 1 : 0;
  }
};

struct unread_sum {
  badge_count total = {};
  std::map<std::string, badge_count> by_label = {};
  /// The JSON object of each unread chat, also of a muted or archived one.
  std::vector<std::string> rows = {};
  /// Says for each ticket with unread notes whether it has counted yet.
  std::map<std::string, bool, std::less<>> tickets = {};

  /// A ticket with its notes is one chat. Both have the same labels.
  bool is_new_chat(const channel_key& x) {
    if (tickets.empty() || x.type != channel_type::group)
      return true;
    const auto id = ticket_of_notes(x);
    const auto i = tickets.find(id.empty() ? std::string_view{x.id} : id);
    return i == tickets.end() || !std::exchange(i->second, true);
  }
};

void add_unread_chat(std::string_view uid, const listed_conversation& x,
                     bool mute, unread_sum& to) {
  auto facts = x.facts;
  facts.muted = mute;
  const auto shown = policy::attention_of(x.of, facts);
  if (shown.is_alerting()) {
    const auto is_new = to.is_new_chat(x.of.channel);
    to.total.add(shown, is_new);
    for (const auto label : labels_in(x.labels))
      to.by_label[std::string{label}].add(shown, is_new);
  }
  json_object row;
  row.text("channel_id", shown_to(uid, x.of.channel))
    .number("channel_type", x.of.channel.type)
    .number("unread", shown.unread)
    .number("last_msg_seq", facts.newest)
    .number("mute", mute ? 1 : 0);
  if (shown.is_archived)
    row.number("archived", 1);
  if (shown.is_marked)
    row.number("marked_unread", 1);
  add_labels(row, x.labels);
  add_notes_of(row, x.of.channel.type, x.of.channel.id);
  to.rows.push_back(row.end());
}

waiting<result<unread_sum>> sum_unread(http_call& call,
                                       const unread_total_request& request) {
  const auto& uid = request.uid;
  conversation_sync_request by;
  by.uid = uid;
  by.labels = request.labels;
  by.only_new = true;
  by.only_unread = true;
  by.with_counts = true;
  CO_TRY(all, co_await find_conversations(call, by));
  std::vector<channel_key> channels(all.size());
  std::ranges::transform(all, channels.begin(),
                         [](const auto& x) { return x.of.channel; });
  call.renew_deadline();
  CO_TRY(settings, co_await read_settings(call, uid, std::move(channels)));
  unread_sum res;
  for (const auto& x : all)
    if (const auto id = ticket_of_notes(x.of.channel); !id.empty())
      res.tickets.emplace(id, false);
  for (const auto& x : all) {
    const auto own = settings.find(x.of.channel);
    add_unread_chat(uid, x, own != settings.end() && own->second.mute, res);
  }
  co_return res;
}

std::string
label_count_json(const std::pair<const std::string, badge_count>& x) {
  return json_object{}
    .text("label", x.first)
    .number("unread", x.second.messages)
    .number("chats", x.second.chats)
    .end();
}

} // namespace

unread_total_request parse_unread_total(json_fields& x) {
  return {parse_uid(x), x.flag("per_chat"), x.flag("per_label"),
          read_label_filter(x)};
}

json_response answer_unread_total(http_call& call,
                                  unread_total_request request) {
  const auto sum = co_await sum_unread(call, request);
  if (!sum)
    co_return unavailable_for(sum.error());
  json_object res;
  res.number("unread", sum->total.messages).number("chats", sum->total.chats);
  if (request.per_chat)
    res.array("conversations", sum->rows, std::identity{});
  if (request.per_label)
    res.array("labels", sum->by_label, label_count_json);
  // Only these callers can count again with a narrower filter.
  if ((request.per_label || !request.labels.empty())
      && sum->rows.size() >= call.options.config->conversation.user_max_count)
    res.number("incomplete", 1);
  co_return res.end();
}

} // namespace jindou::actors::http
