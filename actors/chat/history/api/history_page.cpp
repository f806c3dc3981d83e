#include "actors/chat/history/api/history_page.hpp"

#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/server/query.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/limits.hpp"

#include <algorithm>
#include <span>

namespace jindou::actors::http {

namespace {

using message_span = std::span<const stored_message>;

std::size_t size_of(const command::append_message& x) {
  return x.payload.size() + x.topic.size() + x.client_msg_no.size()
         + x.from_uid.size();
}

/// Leaves out what goes beyond `bytes_max`, from the end that the reader
/// would ask for next.
message_span within(message_span all, bool up, std::size_t bytes_max) {
  std::size_t n = 0;
  for (std::size_t bytes = 0; n < all.size(); ++n) {
    auto i = up ? n : all.size() - 1 - n;
    bytes += size_of(all[i].body);
    if (n > 0 && bytes > bytes_max)
      break;
  }
  return up ? all.first(n) : all.last(n);
}

/// What was looked at and is shown: without what was cut off.
struct shown_page {
  message_span messages;
  std::vector<message_seq> missing;
  bool cut = false;
};

shown_page page_of(const sync_request& request, const history& found,
                   std::size_t bytes_max) {
  shown_page res{within(found.messages, request.up, bytes_max), found.missing};
  res.cut = res.messages.size() < found.messages.size();
  if (res.cut)
    std::erase_if(res.missing, [&](message_seq x) {
      return request.up ? x > res.messages.back().seq
                        : x < res.messages.front().seq;
    });
  return res;
}

/// Says whether seqs that were asked for lie beyond those of the page.
bool seqs_left(const sync_request& request, const shown_page& page,
               message_seq last_seq) {
  auto range = range_of(request);
  if (!range)
    return false;
  std::vector<message_seq> edges{page.missing.front(), page.missing.back()};
  if (!page.messages.empty())
    edges.insert(edges.end(),
                 {page.messages.front().seq, page.messages.back().seq});
  auto [first, last] = std::ranges::minmax(edges);
  if (range->which == history_range::order::newest)
    return first > std::max<message_seq>(oldest_of(*range), 1);
  return last < (range->last == 0 ? last_seq : std::min(range->last, last_seq));
}

/// As in v2 a full page has more behind it, unless it ends where it was to. One
/// with gaps goes by the seqs.
bool has_more(const sync_request& request, const shown_page& page,
              message_seq last_seq) {
  if (page.cut || !page.missing.empty())
    return page.cut || seqs_left(request, page, last_seq);
  auto limit = request.limit > 0 ? request.limit : limits::history_rows_max;
  if (page.messages.empty() || page.messages.size() < limit)
    return false;
  auto edge = request.up ? page.messages.back().seq : page.messages.front().seq;
  return request.end == 0 || edge != request.end;
}

std::optional<history_range> asked_range(const sync_request& request) {
  using order = history_range::order;
  constexpr auto all = limits::history_rows_max;
  history_range out;
  out.channel = request.channel;
  out.limit = request.limit;
  out.with_deleted = request.with_deleted;
  if (request.limit == 0 && !request.up)
    return std::nullopt;
  out.limit = request.limit == 0 ? all : request.limit;
  if (request.start == 0 && request.end == 0)
    return out; // the newest
  if (request.up) {
    out.first = std::max<message_seq>(request.start, 1);
    out.last = request.end == 0 ? 0 : request.end - 1;
    out.which = order::oldest;
    if (request.end != 0 && out.last < out.first)
      return std::nullopt;
    return out;
  }
  if (request.end >= request.start)
    return std::nullopt;
  auto floor = request.start - std::min<message_seq>(out.limit, request.start);
  out.first = 1 + (request.end == 0 ? floor : request.end);
  out.last = request.start;
  out.spare_from = request.end == 0 ? 1 : 0;
  return out;
}

} // namespace

sync_request parse_sync(json_fields& x) {
  return parse_sync_for(x, x.user("login_uid"));
}

sync_request parse_sync_for(json_fields& x, std::string login_uid) {
  sync_request out;
  out.login_uid = std::move(login_uid);
  auto named = read_stored_channel(x);
  // The Flutter SDK asks for the newest page with -1.
  const auto start = x.number("start_message_seq", INT64_MIN, INT64_MAX);
  out.start = static_cast<message_seq>(std::max<std::int64_t>(start, 0));
  out.end = static_cast<message_seq>(x.number("end_message_seq", 0, INT64_MAX));
  auto limit = x.number("limit", INT64_MIN, INT64_MAX);
  out.limit = static_cast<std::uint32_t>(
    std::clamp<std::int64_t>(limit, 0, std::int64_t{limits::history_rows_max}));
  out.up = x.flag("pull_mode");
  const auto summary_mode = x.name("event_summary_mode");
  out.snapshots = summary_mode != "basic";
  out.asks_for_streams = x.flag("include_event_meta") || !summary_mode.empty();
  out.with_deleted = x.flag("include_deleted");
  out.peer_channel_id = x.optional_flag("peer_channel_id");
  out.brief = read_reactions_form(x, out.login_uid);
  auto needs_no_user = out.login_uid.empty()
                       && named.type == channel_type::person
                       && split_channel_id(named.id);
  x.refuse_if(is_blank(out.login_uid) && !needs_no_user,
              "login_uid must not be empty");
  out.channel
    = stored_channel(std::move(named), out.login_uid, channel_use::read);
  return out;
}

result<channel_key, api_error> parse_max_seq(std::string_view query) {
  auto key = parse_channel_query(query);
  if (!key || key->type != channel_type::person)
    return key;
  auto login_uid = query_value(query, "login_uid").value_or("");
  if (login_uid.empty() && !split_channel_id(key->id))
    return invalid_request("login_uid must not be empty");
  if (!is_storable(login_uid))
    return invalid_request("login_uid must be a name that can be stored");
  return stored_channel(*std::move(key), login_uid, channel_use::read);
}

std::optional<history_range> range_of(const sync_request& request) {
  auto res = asked_range(request);
  if (!res || request.hidden_to == 0)
    return res;
  if (res->last != 0 && res->last <= request.hidden_to)
    return std::nullopt;
  res->first = std::max(res->first, request.hidden_to + 1);
  if (res->spare_from != 0)
    res->spare_from = request.hidden_to + 1;
  return res;
}

std::string history_json(const sync_request& request, const history& found,
                         std::size_t bytes_max, const shown_streams& streams) {
  auto page = page_of(request, found, bytes_max);
  auto used = found.last_seq > 0;
  json_object out;
  out.number("start_message_seq", used ? request.start : 0)
    .number("end_message_seq", used ? request.end : 0)
    .number("more", has_more(request, page, found.last_seq) ? 1 : 0);
  if (!page.missing.empty())
    out.array("missing_seqs", page.missing,
              [](message_seq x) { return std::to_string(x); });
  auto reader = request.peer_channel_id.value_or(false)
                  ? std::string_view{request.login_uid}
                  : "";
  auto json_of = [&](auto& x) {
    return message_json(request.channel, x, streams, reader, request.ids);
  };
  return out.array("messages", page.messages, json_of).end();
}

} // namespace jindou::actors::http
