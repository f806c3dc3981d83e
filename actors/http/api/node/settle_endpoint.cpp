#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/api/steps.hpp"

#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

// Lets the tests of a back end wait for the node's pushes and webhooks.

namespace jindou::actors::http {

namespace {

struct settle_request {
  std::chrono::milliseconds timeout{10'000};
  bool with_reminders = false;
};

settle_request parse_settle(json_fields& x) {
  settle_request res;
  if (const auto ms = x.number("timeout_ms", 0, 60'000); ms != 0)
    res.timeout = std::chrono::milliseconds{ms};
  res.with_reminders = read_setting(x, "reminders").value_or(false);
  return res;
}

/// The retry of a webhook belongs to what a test has caused. A delayed push, or
/// a member that is down, can last longer than any test.
bool is_awaited_part(const unsettled_part& x, const settle_request& by) {
  return !x.is_postponed || x.name == "input" || x.name == "webhooks"
         || (x.name == "reminders" && by.with_reminders);
}

std::string settle_json(const std::vector<unsettled_part>& left) {
  const auto json_of = [](const unsettled_part& x) {
    return json_object{}.text("part", x.name).text("work", x.waits_for).end();
  };
  return json_object{}
    .number("settled", left.empty() ? 1 : 0)
    .array("waits_for", left, json_of)
    .end();
}

json_response await_settled(http_call& call, settle_request request) {
  using namespace std::chrono_literals;
  using std::chrono::milliseconds;
  const auto end = node_call::clock::now() + request.timeout;
  for (;;) {
    const auto time
      = std::chrono::ceil<milliseconds>(end - node_call::clock::now());
    // With less time, a part that is only busy would hide the real cause.
    const auto round = std::clamp<milliseconds>(time, 500ms, 4s);
    call.extend_deadline(round);
    const auto replies = call.expect<std::vector<unsettled_part>>();
    call.options.node.settle(round, replies.reply());
    auto left = co_await replies.one();
    if (!left)
      co_return unavailable("the node is starting or stopping");
    std::erase_if(*left, [&request](const unsettled_part& x) {
      return !is_awaited_part(x, request);
    });
    if (left->empty() || node_call::clock::now() >= end)
      co_return settle_json(*left);
    co_await call.pause(50ms);
  }
}

} // namespace

std::span<const route> settle_routes() {
  static constexpr route rows[]{
    route::read("/settle", steps<parse_settle, await_settled>).coded(),
  };
  return rows;
}

} // namespace jindou::actors::http
