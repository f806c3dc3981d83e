#include "actors/chat/conversations/api/misnamed_chats.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"

#include <string>
#include <utility>

namespace jindou::actors::http {

namespace {

/// Returns the users who can have a conversation with a channel that nobody has
/// subscribed to.
std::vector<std::string> users_in_id(const channel_key& x) {
  if (x.type == channel_type::customer_service)
    return {std::string{visitor_of(x.id)}};
  const auto ends = split_channel_id(x.id);
  if (x.type != channel_type::person || !ends)
    return {};
  return {std::string{ends->first}, std::string{ends->second}};
}

/// Compares the peers of one-to-one chats, because the order of the two uids in
/// an id depends on their bytes.
bool is_shown_alike(const channel_key& x, const channel_key& y,
                    std::string_view uid) {
  const auto shown = [uid](const channel_key& of) {
    return json_text(of.type == channel_type::person ? peer_channel_id(of, uid)
                                                     : of.id);
  };
  return x.type == y.type && x.id != y.id && shown(x) == shown(y);
}

waiting<result<std::vector<channel_key>>>
find_misnamed_chats_of(node_call& call, std::string uid, channel_key named) {
  constexpr std::size_t page_rows = 500;
  std::vector<channel_key> res;
  for (channel_key after{named.type, {}}; after.type == named.type;) {
    CO_TRY(page, co_await read_conversations(call, uid,
                                             command::conversation_kind::chat,
                                             after, page_rows));
    after = page.size() < page_rows ? channel_key{} : page.back().channel;
    for (auto& x : page)
      if (is_shown_alike(x.channel, named, uid))
        res.push_back(std::move(x.channel));
  }
  co_return res;
}

} // namespace

waiting<result<std::vector<channel_key>>>
find_misnamed_chats(node_call& call, channel_key named) {
  std::vector<channel_key> res;
  if (named.id.find("\ufffd") == std::string::npos)
    co_return res;
  for (const auto& uid : users_in_id(named)) {
    CO_TRY(found, co_await find_misnamed_chats_of(call, uid, named));
    res.insert(res.end(), found.begin(), found.end());
  }
  co_return res;
}

} // namespace jindou::actors::http
