#include "actors/chat/conversations/api/conversation_rows.hpp"

#include "actors/chat/conversations/api/conversation_list.hpp"
#include "actors/chat/conversations/api/short_recents.hpp"
#include "actors/chat/conversations/unread.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/history/api/message_details.hpp"
#include "actors/chat/reactions/api/shown_reactions.hpp"
#include "actors/http/api/guards/login_uid_rule.hpp"
#include "actors/http/api/http_call.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/render_aside.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/labels.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <functional>
#include <ranges>
#include <span>
#include <string>
#include <utility>

namespace jindou::actors::http {

namespace {

/// Owns the arguments of `conversation_json`.
struct large_conversation {
  std::string uid;
  conversation_view of;
  history found;
  recent_messages show;
  shown_streams streams;
};

/// True if the HTTP thread would need more than about 4 ms for these messages.
bool is_large_conversation(std::span<const stored_message> shown) {
  constexpr std::size_t small_bytes_max = 1 << 20;
  std::size_t bytes = 0;
  for (const auto& x : shown)
    bytes += x.body.payload.size();
  return bytes > small_bytes_max;
}

/// Returns the JSON of `x`. It has room for further members, so that adding
/// them does not copy it.
waiting<result<std::string>> large_conversation_json(http_call& call,
                                                     large_conversation x) {
  constexpr std::size_t further_bytes = 32 << 10;
  std::function<std::string()> work = [all = std::move(x)] {
    auto res
      = conversation_json(all.uid, all.of, all.found, all.show, all.streams);
    res.reserve(res.size() + further_bytes);
    return res;
  };
  co_return co_await render_aside(call, std::move(work));
}

/// Text of one answer: beyond it conversations show no messages.
constexpr std::size_t messages_bytes_max = 64 << 20;

/// Histories of messages to be shown that are read at once.
constexpr std::size_t histories_at_once = 16;

/// A page of a catch-up takes no further row once it has this size, or has read
/// so many bytes of messages. One message has at most 1.4 MB in base64, so a
/// page stays below 2 MB.
constexpr std::size_t page_bytes_enough = 512 << 10;
constexpr std::size_t page_read_bytes_enough = 16 << 20;

/// The messages in one row of such a page.
constexpr std::size_t recents_bytes_max = 1 << 20;

/// A user who has read much gets only the newest message of further rows.
std::vector<history_range>
ranges_of_wave(const http_call& call, std::string_view uid,
               std::span<const shown_conversation> wave) {
  const auto has_read_much
    = call.caller.is_user() && call.work.bytes_read > messages_bytes_max;
  std::vector<history_range> res;
  for (const auto& x : wave) {
    res.push_back(
      deciding_range(uid, x.of, x.last, has_read_much ? 1 : x.show.count));
    res.back().with_reaction_state = true;
  }
  return res;
}

/// Reads what decides on each of them.
waiting<result<std::vector<history>>>
read_wave(http_call& call, std::string_view uid,
          std::span<const shown_conversation> wave, empty_rows empty) {
  auto ranges = ranges_of_wave(call, uid, wave);
  auto found = co_await read_applied_all(call, ranges);
  std::vector<history> out;
  for (std::size_t i = 0; i < found.size(); ++i) {
    if (!found[i] && found[i].error() == errc::too_large)
      found[i] = co_await read_what_fits(call, ranges[i], read_applied);
    if (!found[i]
        && (empty == empty_rows::kept_or_error || !is_down(found[i].error())))
      co_return found[i].error();
    out.push_back(found[i] ? *std::move(found[i]) : history{});
    // A range that ends at 0 has no end, but the caller saw no message.
    if (wave[i].last == 0 && empty == empty_rows::kept_or_error)
      out.back() = {.messages = {},
                    .observes = out.back().observes,
                    .alerted = out.back().alerted,
                    .labels = std::move(out.back().labels)};
  }
  co_return out;
}

/// Adds the members of a catch-up to the row with which `out` ends.
void add_changes(const shown_conversation& x, const history& found,
                 std::string& out) {
  out.back() = ',';
  out.append(json_object{}
               .number("hidden_to_seq", found.hidden_to)
               .number("deleted_to_seq", x.of.deleted_at)
               .members_of(x.changes)
               .end(),
             1);
}

/// Adds the settings and marks that are set to the row with which `out` ends.
void add_settings(const settings_by_channel& all, const conversation_view& of,
                  const history& found, std::string& out) {
  const keyed::settings_row none;
  const auto own = all.find(of.channel);
  const auto& x = own != all.end() ? own->second : none;
  out.pop_back();
  const auto shown = reading_of(of, found, x.mute);
  if (shown.is_archived)
    out += R"(,"archived":1)";
  if (shown.is_marked)
    out += R"(,"marked_unread":1)";
  if (shown.is_archived || shown.is_marked)
    out.append(R"(,"marks_seq":)").append(std::to_string(found.last_seq));
  if (found.observes)
    out += R"(,"observer":1)";
  if (found.alerted)
    out += R"(,"alerted":1)";
  // A client that knows no observers must not count the chat.
  if (x.mute || !shown.gets_alerts())
    out += R"(,"mute":1)";
  if (x.stick)
    out += R"(,"stick":1)";
  if (!x.draft.empty())
    out.append(R"(,"draft":)").append(json_text(x.draft));
  if (x.draft_reply_seq != 0)
    out.append(R"(,"draft_reply_seq":)")
      .append(std::to_string(x.draft_reply_seq));
  out += '}';
}

/// Adds a label list to the row with which `out` ends.
void add_labels_to_row(std::string_view list, std::string& out) {
  if (list.empty())
    return;
  json_object members;
  add_labels(members, list);
  out.back() = ',';
  out.append(members.end(), 1);
}

/// Adds `reaction_seq` and `mentions` to the row with which `out` ends.
waiting<errc> add_reaction_state(http_call& call, std::string_view uid,
                                 const conversation_view& of,
                                 const history& found, std::string& out) {
  CO_TRY(mentions, co_await read_mentions(call, std::string{uid}, of, found));
  out.pop_back();
  if (found.last_reaction != 0)
    out.append(R"(,"reaction_seq":)")
      .append(std::to_string(found.last_reaction));
  if (!mentions.empty())
    out.append(R"(,"mentions":)").append(mentions);
  out += '}';
  co_return errc::none;
}

/// Returns the messages of `found` that a row shows.
std::span<stored_message> recents_in(history& found,
                                     const recent_messages& show) {
  const auto first = std::ranges::upper_bound(found.messages, show.after, {},
                                              &stored_message::seq);
  const std::span all{first, found.messages.end()};
  return all.last(std::min<std::size_t>(show.count, all.size()));
}

/// The rows of a response. They are joined at the end, because a growing text
/// would be copied several times on the HTTP thread.
struct row_list {
  std::vector<std::string> rows = {};
  /// The channel of each row.
  std::vector<channel_key> channels = {};
  std::size_t bytes = 0;
  /// The number of conversations that it covers. A dropped one has no row.
  std::size_t count = 0;
};

/// `earlier_bytes` is the size of the rows before this one.
waiting<result<std::string>> row_of(http_call& call, std::string_view uid,
                                    const shown_conversation& x, history& found,
                                    std::size_t earlier_bytes) {
  auto show = x.show;
  if (earlier_bytes
      > scaled_to_memory(messages_bytes_max, call.options.memory->limit()))
    show.count = 0;
  auto details = details_of_page(found, show.brief, true);
  details.hidden_to = x.of.deleted_at;
  CO_TRY(streams, co_await prepare_messages(call, x.of.channel,
                                            recents_in(found, show), details));
  if (!x.changes.empty())
    show.count
      = newest_that_fit(recents_in(found, show), streams, recents_bytes_max);
  result<std::string> res = errc::lost;
  if (const auto shown = recents_in(found, show);
      is_large_conversation(shown) || is_large_for_user(call, shown)) {
    large_conversation all{std::string{uid}, x.of, found, show,
                           std::move(streams)};
    res = co_await large_conversation_json(call, std::move(all));
  } else {
    res = conversation_json(uid, x.of, found, show, streams);
  }
  if (res && !x.changes.empty())
    add_changes(x, found, *res);
  if (res && (found.last_reaction != 0 || found.last_mention != 0))
    if (const auto e
        = co_await add_reaction_state(call, uid, x.of, found, *res);
        e != errc::none)
      co_return e;
  co_return res;
}

waiting<result<std::string>> join_rows(http_call& call, row_list all) {
  // The HTTP thread copies this much in about a millisecond.
  constexpr std::size_t small_bytes_max = 2 << 20;
  const auto bytes = all.bytes;
  std::function work{[rows = std::move(all.rows), bytes]() mutable {
    std::string out;
    out.reserve(bytes + 2);
    // Each row is freed once it is copied, so the text is never there twice.
    const auto take = [&rows](auto i) { return std::exchange(rows[i], {}); };
    return json_array(std::views::iota(std::size_t{0}, rows.size()), take,
                      std::move(out));
  }};
  if (bytes <= small_bytes_max)
    co_return work();
  co_return co_await render_aside(call, std::move(work));
}

/// A conversation has no messages if its Raft group is down.
bool is_dropped(const history& found, empty_rows empty) {
  return found.messages.empty() && found.missing.empty()
         && empty == empty_rows::dropped;
}

bool is_full_page(const row_list& x, empty_rows empty) {
  return empty == empty_rows::kept_or_error && x.bytes >= page_bytes_enough;
}

/// What all rows of a response share.
struct rows_of_user {
  std::string_view uid;
  const settings_by_channel* settings;
  empty_rows empty;
};

/// Adds the rows of `wave` to `to`, until that is a full page.
waiting<errc> add_wave(http_call& call, rows_of_user of,
                       std::span<const shown_conversation> wave, row_list& to) {
  constexpr std::size_t short_row_bytes_max = 32 << 10;
  call.renew_deadline();
  CO_TRY(found, co_await read_wave(call, of.uid, wave, of.empty));
  for (std::size_t i = 0; i < wave.size() && !is_full_page(to, of.empty);
       ++i, ++to.count) {
    auto& one = found[i];
    if (is_dropped(one, of.empty))
      continue;
    CO_TRY(row, co_await row_of(call, of.uid, wave[i], one, to.bytes));
    add_settings(*of.settings, wave[i].of, one, row);
    add_labels_to_row(one.labels, row);
    const auto bytes = to.rows.emplace_back(std::move(row)).size();
    to.channels.push_back(wave[i].of.channel);
    to.bytes += bytes + 1;
    // After a long row of a user, other calls run first.
    if (call.caller.is_user() && bytes > short_row_bytes_max)
      co_await call.pause(std::chrono::milliseconds{0});
  }
  co_return errc::none;
}

/// A row has the edits, reactions and streams of the moment in which it was
/// read. So the read rule comes after the last read, and the response has
/// nothing from after a removal.
waiting<errc> drop_unreadable_rows(http_call& call, rows_of_user of,
                                   row_list& all) {
  call.renew_deadline();
  std::string uid{of.uid};
  auto checking
    = of.empty == empty_rows::kept
        ? allowed_for_reader(call, std::move(uid), std::move(all.channels))
        : readable_among(call, std::move(uid), command::conversation_kind::chat,
                         std::move(all.channels));
  CO_TRY(readable, co_await std::move(checking));
  for (std::size_t i = 0; i < all.rows.size(); ++i)
    if (!readable[i])
      all.rows[i].clear();
  const auto lost = std::erase(all.rows, "");
  co_return lost != 0 && of.empty == empty_rows::kept_or_error
    ? errc::not_subscribed
    : errc::none;
}

waiting<result<rendered_rows>> render_rows(http_call& call, std::string uid,
                                           std::vector<shown_conversation> all,
                                           empty_rows empty) {
  std::vector<channel_key> channels(all.size());
  std::ranges::transform(all, channels.begin(),
                         [](const auto& x) { return x.of.channel; });
  CO_TRY(settings, co_await read_settings(call, uid, std::move(channels)));
  const auto is_page = empty == empty_rows::kept_or_error;
  const rows_of_user of{uid, &settings, empty};
  row_list res;
  while (res.count < all.size() && !is_full_page(res, empty)) {
    // The waves of a page grow, so that it reads little more than it can show.
    const auto most = is_page ? std::min(4 * (res.count + 1), histories_at_once)
                              : histories_at_once;
    const auto wave = std::span{all}.subspan(
      res.count, std::min(most, all.size() - res.count));
    const auto e = co_await add_wave(call, of, wave, res);
    if (e != errc::none)
      co_return e;
    if (is_page && call.work.bytes_read >= page_read_bytes_enough)
      break;
  }
  if (const auto e = co_await drop_unreadable_rows(call, of, res);
      e != errc::none)
    co_return e;
  const auto count = res.count;
  CO_TRY(json, co_await join_rows(call, std::move(res)));
  co_return rendered_rows{std::move(json), count};
}

} // namespace

waiting<result<std::string>>
conversation_rows(http_call& call, std::string uid,
                  std::vector<shown_conversation> all, empty_rows empty) {
  CO_TRY(rows,
         co_await render_rows(call, std::move(uid), std::move(all), empty));
  co_return std::move(rows.json);
}

waiting<result<rendered_rows>>
conversation_page(http_call& call, std::string uid,
                  std::vector<shown_conversation> all) {
  return render_rows(call, std::move(uid), std::move(all),
                     empty_rows::kept_or_error);
}

} // namespace jindou::actors::http
