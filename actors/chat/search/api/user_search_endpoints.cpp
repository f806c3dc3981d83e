#include "actors/chat/groups/label_reads.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/search/api/user_search.hpp"
#include "actors/chat/threads/api/hidden_quotes.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/render_aside.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/labels.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

// Searches the text of a user's messages. The index selects the page, and the
// store provides its messages.

namespace jindou::actors::http {

namespace {

constexpr std::string_view search_is_off
  = "search is off on this node: set search.on to true";

constexpr std::size_t searched_channels_at_once = 500;
constexpr std::size_t searched_channels_max = 200'000;
constexpr std::size_t hits_read_at_once = 16;
constexpr std::size_t hits_bytes_max = 32 << 20;

/// The HTTP thread renders a hit of this size in less than a millisecond.
/// Larger ones go to its side thread, so that other requests need not wait.
constexpr std::size_t small_hit_bytes_max = 4 << 10;

/// The HTTP thread copies a page of this size in less than a millisecond.
constexpr std::size_t small_page_bytes_max = 256 << 10;

/// A request, with the keys that the node searches.
struct keyed_search {
  user_search request;
  std::vector<std::string> keys;
};

using search_scopes = std::vector<text_query::scope>;

waiting<result<void>> add_scopes(http_call& call, const std::string& uid,
                                 std::vector<conversation_view> page,
                                 search_scopes& to) {
  auto done
    = co_await keep_readable(call, uid, page, &conversation_view::channel);
  if (done)
    done = co_await hide_before_join(call, uid, page);
  if (!done)
    co_return done;
  for (auto& one : page)
    to.push_back({std::move(one.channel), one.deleted_at});
  co_return done;
}

/// Lists the channels of the user's conversations that the user may read. As in
/// /conversation/sync, a deleted conversation shows only the messages that came
/// after the deletion.
waiting<result<search_scopes>> scopes_of(http_call& call,
                                         const user_search& x) {
  search_scopes res;
  const auto named = named_channels(x);
  for (channel_key after; res.size() <= searched_channels_max;) {
    call.renew_deadline();
    auto reading = named.empty()
                     ? read_chats_with(call, x.uid, x.labels, after,
                                       searched_channels_at_once)
                     : read_named_chats(call, x.uid, x.labels, named);
    CO_TRY(page, co_await std::move(reading));
    const auto more = named.empty() && page.size() == searched_channels_at_once;
    if (more)
      after = page.back().channel;
    CO_TRY(co_await add_scopes(call, x.uid, std::move(page), res));
    if (!more)
      co_return res;
  }
  co_return errc::too_large;
}

waiting<result<text_hits>> ask_index(http_call& call, const text_query& query) {
  text_search request{query, {}};
  if (call.caller.is_user())
    request.user = call.caller.user().uid;
  // The time of the search begins after the barrier.
  CO_TRY(co_await call.catch_up(owner_of(request)));
  call.renew_deadline();
  call.extend_deadline(call.options.config->search.time_max);
  co_return co_await call.read(std::move(request));
}

/// Builds the page from the store, so that it never shows removed text. It also
/// checks the access again, because the user may have left a group while the
/// search waited for the index.
class hit_page {
public:
  hit_page(http_call& call, std::shared_ptr<const keyed_search> what)
      : call_(call), search_(std::move(what)) {
    // nop
  }

  waiting<result<void>> add(std::span<const text_hits::hit> hits) {
    std::vector<history_range> ranges;
    for (const auto& x : hits)
      ranges.push_back(
        {search_->request.query.channels[x.channel].channel, x.seq, x.seq, 1});
    call_.renew_deadline();
    auto found = co_await read_applied_all(call_, ranges);
    for (std::size_t i = 0; i < ranges.size(); ++i) {
      CO_TRY(found[i]);
      const auto& scope = search_->request.query.channels[hits[i].channel];
      for (auto& x : found[i]->messages) {
        hide_quotes(call_, x, scope.after);
        CO_TRY(co_await add_one(ranges[i].channel, x));
      }
    }
    co_return result<void>{};
  }

  /// Call it after the last `add`, so that no hit has text from after a
  /// removal.
  waiting<result<void>> drop_unreadable() {
    return keep_readable(call_, search_->request.uid, shown_,
                         &shown_hit::channel);
  }

  std::size_t count() const {
    return shown_.size();
  }

  /// Adds the hits to `out`, and returns the whole response.
  waiting<result<std::string>> finish(json_object out) {
    std::function work{
      [out = std::move(out), all = std::move(shown_)]() mutable {
        return out.array("messages", all, std::mem_fn(&shown_hit::json)).end();
      }};
    if (bytes_ <= small_page_bytes_max)
      co_return work();
    co_return co_await render_aside(call_, std::move(work));
  }

private:
  struct shown_hit {
    channel_key channel;
    std::string json;
  };

  waiting<result<void>> add_one(const channel_key& channel,
                                const stored_message& x) {
    std::string streamed;
    if (search::has_streams(x.body)) {
      fetch_streams question{
        channel, {std::string{x.body.client_msg_no}}, {}, {x.seq}};
      CO_TRY(streams, co_await call_.read(std::move(question)));
      streamed = search::stream_text(streams.front());
    }
    CO_TRY(one, co_await render(channel, x, std::move(streamed)));
    if (auto& json = one) {
      bytes_ += json->size();
      shown_.push_back({channel, *std::move(json)});
    }
    auto most = scaled_to_memory(hits_bytes_max, call_.options.memory->limit());
    co_return count() > 1 && bytes_ > most ? errc::too_large : result<void>{};
  }

  waiting<result<std::optional<std::string>>> render(const channel_key& channel,
                                                     const stored_message& x,
                                                     std::string streamed) {
    const auto bytes = x.body.payload.size() + streamed.size();
    call_.work.bytes_searched += bytes;
    std::function work{[by = search_, channel, x, text = std::move(streamed)] {
      return hit_json(by->request, by->keys, {channel, x, text});
    }};
    if (bytes <= small_hit_bytes_max)
      co_return work();
    co_return co_await render_aside(call_, std::move(work));
  }

  http_call& call_;
  std::shared_ptr<const keyed_search> search_;
  std::vector<shown_hit> shown_;
  std::size_t bytes_ = 0;
};

/// Errors: with `errc::rate_limited`, it sets `wait_ms`.
waiting<result<std::string>> run_search(http_call& call, user_search asked,
                                        std::int64_t& wait_ms) {
  auto began = std::chrono::steady_clock::now();
  const auto all = std::make_shared<keyed_search>();
  all->keys = search::payload_keys(call.options.config->search.keys);
  auto& request = all->request = std::move(asked);
  CO_TRY(scopes, co_await scopes_of(call, request));
  request.query.channels = std::move(scopes);
  request.query.terms = terms_by_key(request, all->keys);
  CO_TRY(hits, co_await ask_index(call, request.query));
  if (wait_ms = hits.wait_ms; wait_ms != 0)
    co_return errc::rate_limited;
  hit_page page{call, all};
  for (std::span left{hits.page}; !left.empty();) {
    auto wave = left.first(std::min(hits_read_at_once, left.size()));
    left = left.subspan(wave.size());
    CO_TRY(co_await page.add(wave));
  }
  CO_TRY(co_await page.drop_unreadable());
  auto cost = whole_ms(std::chrono::steady_clock::now() - began);
  json_object out;
  out.number("cost", static_cast<std::uint64_t>(cost))
    .number("total", hits.total - (hits.page.size() - page.count()))
    .number("limit", request.query.limit)
    .number("page", request.page);
  if (hits.incomplete)
    out.json("incomplete", "true");
  co_return co_await page.finish(std::move(out));
}

api_error search_failure(errc e, const node_functions& node) {
  if (e == errc::busy)
    return unavailable("busy", "too many searches are waiting");
  if (e == errc::unknown)
    return unavailable("the search has timed out", "see search.time-max");
  if (e == errc::too_large)
    return invalid_request(
      "too_large: lower the limit, or search in one channel");
  auto why = error_of(e, node);
  auto res = unavailable(std::move(why.text), std::move(why.detail));
  res.is_temporary = why.is_temporary;
  return res;
}

json_response search_messages(http_call& call, user_search request) {
  call.errors = error_form::plugin_failed;
  request.ids = call.ids();
  std::int64_t wait_ms = 0;
  auto json = co_await run_search(call, std::move(request), wait_ms);
  if (wait_ms != 0)
    co_return too_many_calls(wait_ms);
  if (!json)
    co_return search_failure(json.error(), call.options.node);
  co_return *std::move(json);
}

waiting<api_result> answer_user_search(http_call& call) {
  if (call.options.config->search.on)
    co_return co_await steps<parse_user_search, search_messages>.run(call);
  call.errors = error_form::plugin_missing;
  co_return invalid_request(std::string{search_is_off});
}

} // namespace

std::span<const route> text_search_routes() {
  static constexpr user_field text_search_fields[]{
    {"channel_id"},
    {"channel_type"},
    {"payload"},
    {"payload_types", 100},
    {"highlights", 100},
    {"from_uid"},
    {"topic"},
    {"start_time"},
    {"end_time"},
    {"limit", 100},
    {"page"},
    {"labels", filter_labels_max},
  };
  static constexpr route rows[]{
    route::read("/plugins/wk.plugin.search/usersearch", answer_user_search)
      .for_users(policy::action::search, text_search_fields)
      .at_user_path("/message/search"),
  };
  return rows;
}

} // namespace jindou::actors::http
