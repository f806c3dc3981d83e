#include "actors/chat/conversations/api/conversation_list.hpp"
#include "actors/chat/conversations/unread.hpp"
#include "actors/chat/groups/label_reads.hpp"
#include "actors/chat/search/api/chat_search.hpp"
#include "actors/chat/users/api/hidden_profiles.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/labels.hpp"

#include <utility>

// Finds the chats of a user by their names. It needs no index, because a call
// scans only a part of the list.

namespace jindou::actors::http {

namespace {

/// The HTTP thread compares this many names in about a millisecond.
constexpr std::size_t chats_scanned_at_once = 250;

/// A scan of this many chats costs a user about 10 calls of the client API. The
/// chats that a filter by labels skips do not count, as in a page of the list.
constexpr std::size_t chats_scanned_per_call = 1'000;

/// Returns the chats with the names that the caller may see. It checks every
/// name, so that not even the cost of a call says whether a hidden one matches.
waiting<result<std::vector<named_chat>>>
read_chat_names(http_call& call, const std::string& uid,
                const std::vector<conversation_view>& all) {
  std::vector<named_chat> res;
  std::vector<wanted_profile> wanted;
  for (const auto& x : all) {
    const channel_key shown{x.channel.type,
                            std::string{shown_to(uid, x.channel)}};
    res.push_back({x, shown});
    wanted.push_back({shown, x.channel});
  }
  CO_TRY(profiles, co_await read_visible_profiles(call, std::move(wanted)));
  for (std::size_t i = 0; i < res.size(); ++i)
    res[i].name = std::move(profiles[i].name);
  // The check follows the read, so it returns nothing from after a removal.
  CO_TRY(co_await keep_readable(
    call, uid, res, [](const auto& x) -> auto& { return x.of.channel; }));
  co_return res;
}

/// Adds those of `some` that match, and that the user's list has. It also adds
/// deleted groups, because their members have no other way back.
waiting<result<void>> add_found_chats(http_call& call, const chat_search& by,
                                      std::vector<conversation_view> some,
                                      std::vector<named_chat>& to) {
  conversation_sync_request list;
  list.uid = by.uid;
  std::erase_if(some, [&list](const auto& x) { return is_left_out(x, list); });
  CO_TRY(named, co_await read_chat_names(call, by.uid, some));
  std::erase_if(named, [&by](auto& x) { return !is_found_by(x, by.terms); });
  some.clear();
  std::vector<channel_key> channels;
  for (const auto& x : named) {
    some.push_back(x.of);
    channels.push_back(x.of.channel);
  }
  CO_TRY(takes_part,
         co_await readable_among(call, by.uid, command::conversation_kind::chat,
                                 channels, observed_chats::all_dropped));
  CO_TRY(labels, co_await read_labels(call, std::move(channels)));
  CO_TRY(ends, co_await read_ends(call, some));
  for (std::size_t i = 0; i < some.size(); ++i) {
    named[i].labels = std::move(labels[i]);
    named[i].observer = !takes_part[i];
    named[i].deleted = !reading_of(some[i], ends[i]).is_listed;
    if (!named[i].deleted || some[i].channel.type == channel_type::group)
      to.push_back(std::move(named[i]));
  }
  co_return result<void>{};
}

json_response search_chats(http_call& call, chat_search request) {
  std::vector<named_chat> found;
  std::optional<channel_key> last = request.after;
  for (std::size_t n = 0;
       last && n < chats_scanned_per_call && found.size() < request.limit;
       n += chats_scanned_at_once) {
    call.renew_deadline();
    CO_TRY(some, co_await read_chats_with(call, request.uid, request.labels,
                                          *last, chats_scanned_at_once));
    last.reset();
    if (some.size() == chats_scanned_at_once)
      last = some.back().channel;
    CO_TRY(co_await add_found_chats(call, request, std::move(some), found));
  }
  co_return found_chats_json(std::move(found), request.limit, std::move(last));
}

} // namespace

std::span<const route> chat_search_routes() {
  static constexpr user_field chat_search_fields[]{
    {"keyword"},
    {"after"},
    {"limit", found_chats_max},
    {"labels", filter_labels_max}};
  static constexpr route rows[]{
    route::read("/conversation/search", steps<parse_chat_search, search_chats>)
      .coded()
      .for_users(policy::action::own_data, chat_search_fields),
  };
  return rows;
}

} // namespace jindou::actors::http
