#include "actors/chat/history/api/command_requests.hpp"
#include "actors/chat/history/api/due_commands.hpp"
#include "actors/chat/history/api/message_json.hpp"
#include "actors/chat/history/api/synced_marks.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/history/command_bindings.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/dialects.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <map>

// Commands that a user has missed, and how far it has read them.

namespace jindou::actors::http {

namespace {

/// Conversations that are looked at together.
constexpr std::size_t command_page_max = 256;

/// The smallest page with which a call passes commands that are not due.
constexpr std::uint32_t passed_commands_min = 256;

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
  id_form ids = id_form::number;
  /// If false, the id of a channel does not end in the command suffix.
  bool shows_suffix = true;

  /// What is beyond the bound is told next time.
  void add(const channel_key& channel, history&& from, std::size_t limit) {
    for (auto& x : from.messages) {
      if (full(limit))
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

/// Returns for each command channel which of its commands are due for `uid`.
waiting<result<std::vector<due_commands>>>
read_due(http_call& call, const std::string& uid,
         const std::vector<channel_key>& channels) {
  using namespace keyed;
  const auto readable = co_await readable_among(
    call, uid, command::conversation_kind::command, channels);
  if (!readable)
    co_return readable.error();
  std::vector<due_commands> res;
  std::vector<std::size_t> asked;
  std::vector<fetch_rows> queries;
  for (const auto& x : channels) {
    if (needs_reader_facts(x, uid)) {
      const channel_key base{x.type, std::string{without_command_suffix(x.id)}};
      queries.push_back(query_rows(rows_with<membership_row>(base, uid)));
      queries.push_back(query_rows(rows_with<acknowledged_row>(uid, x)));
      asked.push_back(res.size());
    }
    res.push_back({(*readable)[res.size()]});
  }
  if (asked.empty())
    co_return res;
  auto rows = co_await call.read_all(std::move(queries));
  for (std::size_t i = 0; i < asked.size(); ++i) {
    auto& periods = rows[2 * i];
    auto& runs = rows[(2 * i) + 1];
    auto& to = res[asked[i]];
    if (periods && runs)
      to = {to.may_read, rows_as<membership_row>(*std::move(periods)),
            rows_as<acknowledged_row>(*std::move(runs))};
    else if (const auto e = periods ? runs.error() : periods.error();
             is_down(e))
      to = {};
    else
      co_return e;
  }
  co_return res;
}

/// Adds the oldest commands of `range` that are due and that the caller may
/// see.
waiting<errc> add_commands(http_call& call, const command_sync_request& by,
                           history_range range, const due_commands& due,
                           missed_commands& to) {
  const auto since
    = co_await commands_hidden_until(call, range.channel, due.periods);
  if (!since)
    co_return since.error();
  auto passes = !due.has_left();
  // Usually the first command already shows that a former member has none.
  range.limit
    = passes ? static_cast<std::uint32_t>(by.limit - to.found.size()) : 1;
  while (range.first <= range.last && !to.full(by.limit)) {
    auto found = co_await read_what_fits(call, range, read_applied);
    if (!found)
      co_return is_down(found.error()) ? errc::none : found.error();
    auto& all = found->messages;
    if (all.empty())
      break;
    range.first
      = (due.is_after_end(all.back()) ? range.last : all.back().seq) + 1;
    range.limit = std::max(range.limit, passed_commands_min);
    std::erase_if(all, [&](const auto& x) { return !due.contains(x); });
    passes = passes && all.empty();
    // Otherwise each call would read the commands of an absence again. After a
    // failure, the next call does so.
    if (passes) {
      const std::vector passed{read_mark{range.channel, range.first - 1}};
      passes = static_cast<bool>(co_await note_read(call, by.uid, passed));
    }
    std::erase_if(all, [&](const auto& x) { return x.time < *since; });
    to.add(range.channel, *std::move(found), by.limit);
  }
  co_return errc::none;
}

/// Returns the ranges of the commands that the user is bound to, and has not
/// read.
waiting<result<std::vector<history_range>>>
read_unread_ranges(http_call& call, const std::string& uid,
                   const std::vector<conversation_view>& page) {
  CO_TRY(ends, co_await read_ends(call, page));
  std::vector<history_range> res;
  command_bindings bindings;
  for (std::size_t i = 0; i < page.size(); ++i) {
    if (ends[i].newest() <= page[i].read_to)
      continue;
    res.push_back({page[i].channel, page[i].read_to + 1, ends[i].last_seq});
    bindings.push_back({uid, page[i].channel});
  }
  CO_TRY(co_await read_bindings(call, *call.options.config, bindings));
  for (std::size_t i = 0; i < res.size(); ++i)
    res[i].first = std::max(res[i].first, bindings[i].after_seq + 1);
  std::erase_if(res, [](const auto& x) { return x.first > x.last; });
  co_return res;
}

/// Adds the due commands of the channels of one page. Each range ends before
/// the memberships are read, so it has no command from after a later removal.
waiting<errc> add_unread(http_call& call, const command_sync_request& by,
                         const std::vector<conversation_view>& page,
                         missed_commands& to) {
  CO_TRY(unread, co_await read_unread_ranges(call, by.uid, page));
  std::vector<channel_key> channels;
  channels.reserve(unread.size());
  for (const auto& x : unread)
    channels.push_back(x.channel);
  const auto due = co_await read_due(call, by.uid, channels);
  if (!due)
    co_return due.error();
  for (std::size_t i = 0; i < unread.size() && !to.full(by.limit); ++i) {
    if (!(*due)[i].has_any())
      continue;
    unread[i].which = history_range::order::oldest;
    if (auto e = co_await add_commands(call, by, unread[i], (*due)[i], to);
        e != errc::none)
      co_return e;
  }
  co_return errc::none;
}

waiting<result<missed_commands>> read_missed(http_call& call,
                                             command_sync_request request) {
  request.limit = call.page_rows(request.limit);
  missed_commands missed;
  missed.ids = call.ids();
  const auto& config = *call.options.config;
  missed.shows_suffix = !has_rule(config, dialect_rule::commands_need_binding);
  // Without the suffix, only the peer's id names the chat.
  if (call.shows_peer(!missed.shows_suffix))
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
    auto named = x.channel;
    if (!missed.shows_suffix)
      named.id.resize(without_command_suffix(named.id).size());
    return message_json(named, x.message, {}, missed.reader, missed.ids);
  });
}

} // namespace

std::span<const route> command_routes() {
  static constexpr user_field command_sync_fields[]{{"limit", 100}};
  static constexpr user_field command_ack_fields[]{{"last_message_seq"}};
  static constexpr route rows[]{
    route::write("/message/sync",
                 steps<parse_command_sync, read_missed, missed_json>)
      .also_during_move()
      .for_users(policy::action::own_data, command_sync_fields),
    route::write("/message/syncack",
                 steps<parse_command_ack, acknowledge_synced, ok_json>)
      .for_users(policy::action::own_data, command_ack_fields),
  };
  return rows;
}

} // namespace jindou::actors::http
