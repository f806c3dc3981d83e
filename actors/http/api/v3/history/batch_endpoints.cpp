// The call that reads a page of several histories.

#include "actors/chat/history/api/message_endpoints.hpp"
#include "actors/http/api/guards/login_uid_rule.hpp"
#include "actors/http/api/render_aside.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/steps.hpp"
#include "actors/http/api/v3/history/history_routes.hpp"
#include "actors/http/api/v3/history/read_checks.hpp"
#include "messages/basics/try.hpp"

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

/// The limit of WuKongIM v3.
constexpr std::size_t batch_items_max = 200;

/// After this much JSON, the remaining items get an error.
constexpr std::size_t batch_bytes_enough = 32 << 20;

/// The HTTP thread copies this much in about a millisecond.
constexpr std::size_t small_batch_bytes_max = 2 << 20;

struct batch_item {
  /// As the request has named it.
  channel_key named;
  sync_request page;
};

struct history_batch {
  std::string login_uid;
  std::vector<batch_item> items = {};
};

history_batch parse_history_batch(json_fields& x) {
  history_batch res{needed_user(x, "login_uid")};
  auto all = x.objects("items");
  x.refuse_if(all.empty() || all.size() > batch_items_max,
              "items must name 1 to 200 channels");
  if (!x.good())
    return res;
  for (auto& one : all) {
    const auto own = one.user("login_uid");
    one.refuse_if(!own.empty() && own != res.login_uid,
                  "an item cannot have another login_uid");
    auto page = parse_sync_for(one, res.login_uid);
    if (page.limit == 0)
      page.limit = v3_page_rows;
    res.items.push_back({read_stored_channel(one), std::move(page)});
  }
  return res;
}

std::string failed_page_json(const sync_request& x, std::string_view why) {
  return json_object{}
    .number("start_message_seq", x.start)
    .number("end_message_seq", x.end)
    .number("more", 0)
    .json("messages", "[]")
    .text("error", why)
    .end();
}

/// Returns the members of the item other than its channel.
waiting<result<std::string>> read_batch_item(http_call& call,
                                             const sync_request& x,
                                             std::size_t earlier_bytes) {
  if (earlier_bytes
      > scaled_to_memory(batch_bytes_enough, call.options.memory->limit()))
    co_return failed_page_json(x, "the response is full: ask for this again");
  call.renew_deadline();
  auto res = co_await sync_messages(call, x);
  // After a timeout, each further item could wait just as long.
  if (res || res.error() == errc::not_subscribed
      || res.error() == errc::unknown)
    co_return res;
  co_return failed_page_json(x, error_of(res.error()).text);
}

/// The read rule is checked last, so no page has anything from after a removal.
json_response sync_history_batch(http_call& call, history_batch request) {
  std::vector<std::string> items;
  std::size_t bytes = 0;
  for (const auto& x : request.items) {
    if (is_foreign_chat(x.page.channel))
      co_return not_accessible();
    CO_TRY(page, co_await read_batch_item(call, x.page, bytes));
    bytes += page.size();
    items.push_back(channel_json(x.named).members_of(page).end());
  }
  for (const auto& x : request.items) {
    call.renew_deadline();
    CO_TRY(allowed,
           co_await may_read_history(call, request.login_uid, x.page.channel));
    if (!allowed)
      co_return not_accessible();
  }
  std::function work{[all = std::move(items)] {
    return json_object{}.array("items", all, std::identity{}).end();
  }};
  CO_TRY(json, co_await render_by_size(call, bytes > small_batch_bytes_max,
                                       std::move(work)));
  co_return std::move(json);
}

} // namespace

std::span<const route> history_batch_routes() {
  // It is not `coded`, because a stranger gets status 400 from v3.
  static constexpr route rows[]{
    route::read("/channel/messagesyncbatch",
                steps<parse_history_batch, sync_history_batch>)
      .with_epoch(),
  };
  return rows;
}

} // namespace jindou::actors::http
