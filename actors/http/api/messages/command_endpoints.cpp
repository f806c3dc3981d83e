#include "actors/http/api/client/visible_history.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/json/message_json.hpp"
#include "actors/http/api/messages/command_requests.hpp"
#include "actors/http/api/messages/synced_marks.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/read_access.hpp"
#include "actors/node_api/reads.hpp"

#include <algorithm>
#include <map>

// Commands that a user has missed, and how far it has read them.

namespace jindou::actors::http {

namespace {

/// Conversations that are looked at together.
constexpr std::size_t command_page_max = 256;

/// Records of one answer.
constexpr std::size_t command_bytes_max = 16 << 20;

/// Messages of command channels on their way into one answer.
struct missed_commands {
  struct one {
    channel_key channel;
    stored_message message;
  };

  std::vector<one> found;
  std::size_t bytes = 0;
  /// If not empty, one-to-one chats are named after the peer of this user.
  std::string reader;

  /// What is beyond the bound is told next time.
  void add(const channel_key& channel, history&& from) {
    for (auto& x : from.messages) {
      if (bytes >= command_bytes_max)
        return;
      bytes += x.record.size();
      found.push_back({channel, std::move(x)});
    }
  }

  bool full(std::size_t limit) const {
    return found.size() >= limit || bytes >= command_bytes_max;
  }

  /// Ids rise with time, and within a channel with the seq, but for a few
  /// that another server has made.
  void sort_by_age() {
    std::ranges::sort(found, {},
                      [](const one& x) { return x.message.body.message_id; });
  }

  /// The last message of each channel.
  std::vector<read_mark> marks() const {
    std::map<channel_key, message_seq> last;
    for (const auto& x : found)
      last[x.channel] = std::max(last[x.channel], x.message.seq);
    std::vector<read_mark> out;
    for (auto& [channel, seq] : last)
      out.push_back({channel, seq});
    return out;
  }
};

/// Adds the oldest commands of `range` that the caller may see.
waiting<errc> add_commands(http_call& call, history_range range,
                           missed_commands& to) {
  const auto since = co_await commands_hidden_until(call, range.channel);
  if (!since)
    co_return since.error();
  for (;;) {
    auto found = co_await read_what_fits(call, range, read_applied);
    if (!found)
      co_return is_down(found.error()) ? errc::none : found.error();
    auto& all = found->messages;
    range.first = (all.empty() ? range.last : all.back().seq) + 1;
    std::erase_if(all, [&](const auto& x) { return x.time < *since; });
    if (!all.empty() || range.first > range.last) {
      to.add(range.channel, *std::move(found));
      co_return errc::none;
    }
  }
}

/// Adds the unread commands of those channels of one page that the user may
/// read. Each range ends before that check, so it has no command from after a
/// removal.
waiting<errc> add_unread(http_call& call, const command_sync_request& by,
                         const std::vector<conversation_view>& page,
                         missed_commands& to) {
  auto ends = co_await read_ends(call, page);
  if (!ends)
    co_return ends.error();
  std::vector<history_range> unread;
  std::vector<channel_key> channels;
  for (std::size_t i = 0; i < page.size(); ++i) {
    if ((*ends)[i].newest() <= page[i].read_to)
      continue;
    unread.push_back(
      {page[i].channel, page[i].read_to + 1, (*ends)[i].last_seq});
    channels.push_back(page[i].channel);
  }
  auto readable = co_await readable_among(
    call, by.uid, command::conversation_kind::command, std::move(channels));
  if (!readable)
    co_return readable.error();
  for (std::size_t i = 0; i < unread.size() && !to.full(by.limit); ++i) {
    if (!(*readable)[i])
      continue;
    auto& range = unread[i];
    range.limit = static_cast<std::uint32_t>(by.limit - to.found.size());
    range.which = history_range::order::oldest;
    if (auto e = co_await add_commands(call, range, to); e != errc::none)
      co_return e;
  }
  co_return errc::none;
}

waiting<result<missed_commands>> read_missed(http_call& call,
                                             command_sync_request request) {
  request.limit = call.page_rows(request.limit);
  missed_commands missed;
  if (call.client)
    missed.reader = request.uid;
  channel_key after;
  for (auto more = true; more && !missed.full(request.limit);) {
    auto page = co_await read_conversations(call, request.uid,
                                            command::conversation_kind::command,
                                            after, command_page_max);
    if (!page)
      co_return page.error();
    more = page->size() == command_page_max;
    if (more)
      after = page->back().channel;
    auto e = co_await add_unread(call, request, *page, missed);
    if (e != errc::none)
      co_return e;
  }
  missed.sort_by_age();
  auto kept = co_await keep_synced(call, request.uid, missed.marks());
  if (!kept)
    co_return kept.error();
  co_return missed;
}

std::string missed_json(const missed_commands& missed) {
  return json_array(missed.found, [&missed](auto& x) {
    return message_json(x.channel, x.message, {}, missed.reader);
  });
}

} // namespace

std::span<const route> command_routes() {
  static constexpr route rows[]{
    {"POST", "/message/sync",
     steps<parse_command_sync, read_missed, missed_json>},
    {"POST", "/message/syncack",
     steps<parse_command_ack, acknowledge_synced, ok_json>},
  };
  return rows;
}

} // namespace jindou::actors::http
