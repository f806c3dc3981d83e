#include "actors/http/api/answers.hpp"
#include "actors/http/api/conversation_list.hpp"
#include "actors/http/api/endpoints.hpp"
#include "actors/http/api/newest_conversations.hpp"
#include "actors/http/api/node_calls.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <span>
#include <utility>

// What users see of their channels: lists with the newest messages, and how far
// they have read.

namespace jindou::actors::http {

namespace {

/// Conversations of one look into the store: all that is to be applied waits
/// for it, some 2 ms.
constexpr std::size_t conversations_at_once = 500;

/// Text of one answer: beyond it conversations show no messages.
constexpr std::size_t messages_bytes_max = 64 << 20;

/// Histories that are read at once: of messages to be shown, and of single
/// ones.
constexpr std::size_t histories_at_once = 16;
constexpr std::size_t last_words_max = 256;

/// As long as all goes well, each part of a long answer has the time of a whole
/// request.
void go_on(http_call& call) {
  call.deadline = std::chrono::steady_clock::now() + call.options.times.request;
}

/// The conversations of a user, page by page.
class conversation_pages {
public:
  conversation_pages(http_call& call, std::string uid)
      : call_(call), uid_(std::move(uid)) {
    // nop
  }

  /// Reads the next page; behind the last one it is empty.
  waiting<result<std::vector<conversation_view>>> next() {
    if (!std::exchange(more_, false))
      co_return std::vector<conversation_view>{};
    go_on(call_);
    auto page = co_await read_conversations(call_, uid_,
                                            command::conversation_kind::chat,
                                            after_, conversations_at_once);
    if (page && page->size() == conversations_at_once) {
      more_ = true;
      after_ = page->back().channel;
    }
    co_return page;
  }

private:
  http_call& call_;
  std::string uid_;
  channel_key after_;
  bool more_ = true;
};

/// Drops conversations in which the user had the last word, until as many as
/// are needed are left.
waiting<errc> drop_answered(http_call& call, const std::string& uid,
                            std::size_t needed,
                            std::vector<listed_conversation>& all) {
  std::vector<listed_conversation> open;
  std::span<listed_conversation> left{all};
  while (!left.empty() && open.size() < needed) {
    auto wave = left.first(std::min(last_words_max, left.size()));
    left = left.subspan(wave.size());
    std::vector<history_range> ranges;
    for (const auto& x : wave)
      ranges.push_back({x.of.channel, x.end.last_seq, x.end.last_seq, 1});
    auto found = co_await read_applied_all(call, ranges);
    for (std::size_t i = 0; i < wave.size(); ++i) {
      if (!found[i] && !is_down(found[i].error()))
        co_return found[i].error();
      // Whose word a damaged one was, nobody knows.
      if (found[i]
          && (found[i]->messages.empty()
              || found[i]->messages.back().body.from_uid != uid))
        open.push_back(std::move(wave[i]));
    }
  }
  all = std::move(open);
  co_return errc::none;
}

/// Finds the conversations that are asked for, the newest first.
waiting<result<std::vector<listed_conversation>>>
find_conversations(http_call& call, const conversation_sync_request& by) {
  auto most = call.options.conversations_max;
  auto needed = conversations_needed(by, most);
  newest_conversations all{by, by.only_unread ? 0 : needed};
  for (conversation_pages pages{call, by.uid};;) {
    auto page = co_await pages.next();
    if (!page)
      co_return page.error();
    if (page->empty())
      break;
    auto ends = co_await read_ends(call, *page);
    if (!ends)
      co_return ends.error();
    for (std::size_t i = 0; i < page->size(); ++i)
      all.add(std::move((*page)[i]), (*ends)[i]);
  }
  auto found = all.take();
  if (by.only_unread)
    if (auto e = co_await drop_answered(call, by.uid, needed, found);
        e != errc::none)
      co_return e;
  keep_page(found, by, most);
  co_return found;
}

/// One conversation of an answer, and what is shown of it.
struct element {
  conversation_view of;
  message_seq last = 0;
  recent_messages show;
};

/// Reads what decides on each of them.
waiting<result<std::vector<history>>> read_wave(http_call& call,
                                                std::string_view uid,
                                                std::span<const element> wave) {
  std::vector<history_range> ranges;
  for (const auto& x : wave)
    ranges.push_back(deciding_range(uid, x.of, x.last, x.show.count));
  auto found = co_await read_applied_all(call, ranges);
  std::vector<history> out;
  for (std::size_t i = 0; i < found.size(); ++i) {
    if (!found[i] && found[i].error() == errc::too_large)
      found[i] = co_await read_what_fits(call, ranges[i], read_applied);
    if (!found[i] && !is_down(found[i].error()))
      co_return found[i].error();
    out.push_back(found[i] ? *std::move(found[i]) : history{});
  }
  co_return out;
}

/// Answers with the texts of all; `also_empty`: even of channels without a
/// message.
http_reply answer_list(http_call& call, std::string uid,
                       std::vector<element> all, bool also_empty) {
  std::string out = "[";
  std::span<const element> left{all};
  while (!left.empty()) {
    auto wave = left.first(std::min(histories_at_once, left.size()));
    left = left.subspan(wave.size());
    go_on(call);
    auto found = co_await read_wave(call, uid, wave);
    if (!found)
      co_return failure(found.error());
    for (std::size_t i = 0; i < wave.size(); ++i) {
      auto show = wave[i].show;
      if (out.size() > messages_bytes_max)
        show.count = 0;
      if ((*found)[i].messages.empty() && !also_empty)
        continue; // of a group that is down
      auto one = conversation_json(uid, wave[i].of, (*found)[i], show);
      out += out.size() > 1 ? "," : "";
      out += one;
    }
  }
  out += ']';
  co_return http_answer{200, std::move(out)};
}

/// Puts what the user has of these channels in their places.
waiting<errc> fill_in(http_call& call, std::string uid,
                      std::vector<conversation_view>& asked) {
  std::multimap<channel_key, conversation_view*> places;
  for (auto& x : asked)
    places.emplace(x.channel, &x);
  for (conversation_pages pages{call, std::move(uid)};;) {
    auto page = co_await pages.next();
    if (!page)
      co_return page.error();
    if (page->empty())
      co_return errc::none;
    for (const auto& x : *page) {
      auto [first, last] = places.equal_range(x.channel);
      for (auto i = first; i != last; ++i)
        *i->second = x;
    }
  }
}

/// Carries out `what` of one conversation; of a channel without messages there
/// is nothing to read or to delete.
http_reply
change_one(http_call& call,
           std::function<void(const conversation_request&, message_seq last,
                              command::conversation_put& to)>
             what) {
  auto request = parse_conversation_request(call.body);
  if (!request)
    co_return failure(request.error().text);
  auto view = co_await fetch_view(call, request->channel);
  if (!view)
    co_return failure(view.error());
  if (view->last_seq == 0)
    co_return ok();
  command::conversation_put put;
  put.uid = request->uid;
  put.channel = request->channel;
  put.how = command::conversation_put::mode::raise;
  what(*request, view->last_seq, put);
  std::vector<command::any> commands;
  commands.emplace_back(std::move(put));
  auto e = co_await propose_for(call, request->uid, std::move(commands));
  co_return e == errc::none ? ok() : failure(e);
}

} // namespace

http_reply conversation_sync(http_call& call) {
  auto request = parse_conversation_sync(call.body);
  if (!request)
    co_return failure(request.error().text);
  if (request->msg_count == 0)
    co_return http_answer{200, "[]"};
  request->outdated
    = request->version > 0 && request->version < call.options.restored_at_ns;
  auto found = co_await find_conversations(call, *request);
  if (!found)
    co_return failure(found.error());
  std::vector<element> shown;
  for (auto& x : *found) {
    recent_messages show{shown_after(*request, x.of, x.end.last_seq),
                         request->msg_count};
    shown.push_back({std::move(x.of), x.end.last_seq, show});
  }
  co_return co_await answer_list(call, std::move(request->uid),
                                 std::move(shown), false);
}

http_reply conversation_sync_by_channels(http_call& call) {
  auto request = parse_conversations_asked(call.body);
  if (!request)
    co_return failure(request.error().text);
  std::vector<conversation_view> asked;
  for (auto& channel : request->channels)
    asked.push_back({std::move(channel), 0, 0, 0});
  if (auto e = co_await fill_in(call, request->uid, asked); e != errc::none)
    co_return failure(e);
  auto ends = co_await read_ends(call, asked);
  if (!ends)
    co_return failure(ends.error());
  std::vector<element> shown;
  for (std::size_t i = 0; i < asked.size(); ++i) {
    recent_messages show{asked[i].deleted_at, request->msg_count};
    shown.push_back({std::move(asked[i]), (*ends)[i].last_seq, show});
  }
  co_return co_await answer_list(call, std::move(request->uid),
                                 std::move(shown), true);
}

http_reply conversation_channels(http_call& call) {
  auto uid = parse_conversation_owner(call.body);
  if (!uid)
    co_return failure(uid.error().text);
  std::vector<conversation_view> all;
  for (conversation_pages pages{call, *std::move(uid)};;) {
    auto page = co_await pages.next();
    if (!page)
      co_return failure(page.error());
    if (page->empty())
      break;
    std::ranges::move(*page, std::back_inserter(all));
  }
  co_return http_answer{200, channels_json(all)};
}

http_reply conversation_clear_unread(http_call& call) {
  co_return co_await change_one(
    call, [](const auto&, message_seq last, auto& to) { to.read_to = last; });
}

http_reply conversation_set_unread(http_call& call) {
  co_return co_await change_one(
    call, [](const auto& request, message_seq last, auto& to) {
      to.read_to = read_to_leave(request.unread, last);
    });
}

http_reply conversation_delete(http_call& call) {
  co_return co_await change_one(
    call, [](const auto&, message_seq last, auto& to) {
      to.deleted_at = last;
      to.how = command::conversation_put::mode::raise_existing;
    });
}

} // namespace jindou::actors::http
