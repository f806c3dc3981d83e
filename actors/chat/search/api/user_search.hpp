#pragma once

#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/json/json_body.hpp"
#include "messages/chat/search/search_payload.hpp"
#include "messages/chat/search/search_port.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// The request and the response of /plugins/wk.plugin.search/usersearch. Pure.
namespace jindou::actors::http {

/// The limits of a search.
constexpr std::size_t keyword_bytes_max = 1'024;
constexpr std::size_t keyword_terms_max = 32;
constexpr std::size_t search_page_rows_max = 1'000;
constexpr std::size_t search_depth_max = 100'000;

struct user_search {
  std::string uid;
  /// As the user names it. An empty id selects all channels, and the type 0
  /// selects all types.
  channel_key channel;
  /// The keyword for each key of the payload. None of them is blank.
  search::text_members keywords;
  /// The keys of the payload that the response has as HTML, sorted.
  std::vector<std::string> highlights;
  std::size_t page = 1;
  /// It has no channels and no terms yet.
  text_query query;
  id_form ids = id_form::number;
  /// A label list, which each searched chat must have.
  std::string labels = {};
};

user_search parse_user_search(json_fields& x);

/// Returns the `text_query::terms` of a request. A keyword for a key that is
/// not among `keys` finds nothing.
std::vector<std::vector<std::string>>
terms_by_key(const user_search& x, std::span<const std::string> keys);

/// Returns the stored keys that the channel of the request can mean. Without a
/// channel it returns none, and the request covers all chats of its user.
std::set<channel_key> named_channels(const user_search& x);

/// A message as the store has it now.
struct found_message {
  const channel_key& channel;
  const stored_message& stored;
  std::string_view stream_text = {};
};

/// Returns the JSON of a hit, or nothing if the message no longer matches.
std::optional<std::string> hit_json(const user_search& x,
                                    std::span<const std::string> keys,
                                    const found_message& found);

} // namespace jindou::actors::http
