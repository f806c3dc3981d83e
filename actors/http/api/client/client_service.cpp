// The client API. It authenticates a request, applies the limits and the read
// rule, and then runs the handler of the manager API.

#include "actors/http/api/client/call_budget.hpp"
#include "actors/http/api/client/client_answers.hpp"
#include "actors/http/api/client/client_body.hpp"
#include "actors/http/api/client/client_login.hpp"
#include "actors/http/api/client/rejected_calls.hpp"
#include "actors/http/api/client/visible_history.hpp"
#include "actors/http/api/edits/epoch_header.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/log.hpp"
#include "actors/steady_ms.hpp"

#include <algorithm>
#include <exception>
#include <map>
#include <memory>
#include <utility>

namespace jindou::actors::http {

namespace {

/// The server reads a larger body only after it has checked the token.
constexpr std::uint64_t unchecked_body_bytes_max = 16 << 10;

/// The responses that one address gets without using the budget of a user:
/// rejections and CORS preflights. Beyond this rate, each waits for
/// `flood_delay`, which slows down a client that retries in a loop.
constexpr rate unpaid_rate{100, 500};
constexpr std::chrono::seconds flood_delay{1};

/// The tokens and addresses that the rate limits remember.
constexpr std::size_t rated_names_max = 16'384;

/// The longest pause of a call that waits for other calls of its user.
constexpr std::chrono::milliseconds turn_pause_max{64};

/// Returns the handlers of the manager API for the calls of the client API.
std::map<const client_call*, http_handler> client_handlers() {
  std::map<const client_call*, http_handler> res;
  for (const auto& call : client_calls())
    for (const auto& x : routes())
      if (x.path == call.route_path())
        res.emplace(&call, x.handler);
  return res;
}

/// Returns a short name for the token of a request. Nobody can use up the rate
/// of this name without knowing the token.
std::string name_of_credentials(const client_headers& x,
                                const salted_hash& hash) {
  return std::to_string(hash(x.authorization) + 31 * hash(x.uid));
}

class client_service final : public http_service {
public:
  explicit client_service(http_options options) : options_(std::move(options)) {
    // nop
  }

  admission admit(const http_request& head) override {
    const auto* call = find_client_call(without_last_slash(head.path));
    admission res;
    res.handler = [this, call](const auto& x) { return serve(call, x); };
    if (call == nullptr || head.method != "POST")
      res.open = true;
    else if (head.client.body_bytes > unchecked_body_bytes_max)
      res.before_body = [this](const auto& x) { return admit_large_body(x); };
    return res;
  }

private:
  http_call call_for(const http_request& x) {
    return {
      node_call{*options_.port, x.gate, options_.times.request, x.writes_until},
      x,
      options_,
      no_files_,
      synced_,
      epoch_,
      marks_};
  }

  rate user_rate() const {
    const auto& x = options_.config->client_api;
    return {x.calls_per_second, x.call_burst};
  }

  /// Limits the rate of a token first, because its check reads the store.
  waiting<result<void, edit_error>> identify(http_call& call) {
    const auto name = name_of_credentials(call.request.client, hash_);
    if (!call.request.client.authorization.empty()
        && tokens_.take(user_rate(), name, 1, steady_ms()) == 0)
      co_return too_many_calls();
    auto who = co_await authenticate_client(call);
    if (!who)
      co_return who.error();
    call.client = *std::move(who);
    co_return result<void, edit_error>{};
  }

  waiting<http_answer> respond_unpaid(http_call& call, http_answer x) {
    record_if_rejected(
      call, find_client_call(without_last_slash(call.request.path)), x);
    if (unpaid_.take(unpaid_rate, call.request.client.address, 1, steady_ms())
        == 0)
      co_await call.pause(flood_delay);
    x.content_epoch = epoch_;
    co_return x;
  }

  waiting<std::optional<http_answer>> admit_large_body(const http_request& x) {
    auto call = call_for(x);
    auto known = co_await identify(call);
    const auto cost = x.client.body_bytes / call_budget::request_bytes_per_call;
    if (known
        && budget_.admit(call.client->uid, cost, user_rate(), steady_ms()))
      co_return std::nullopt;
    auto answer = client_error(known ? too_many_calls() : known.error());
    co_return co_await respond_unpaid(call, std::move(answer));
  }

  /// Returns false if the call exceeds the user's budget.
  waiting<bool> await_turn(http_call& call) {
    const auto end = node_call::clock::now() + options_.times.request;
    for (std::chrono::milliseconds pause{1}; node_call::clock::now() < end;
         pause = std::min(2 * pause, turn_pause_max)) {
      const auto turn
        = budget_.begin(call.client->uid, user_rate(), steady_ms());
      if (turn != call_budget::verdict::wait)
        co_return turn == call_budget::verdict::run;
      co_await call.pause(pause);
    }
    co_return false;
  }

  /// `request` is the one of `call`. It gets the body that the handler reads.
  waiting<http_answer> run_checked(const client_call& row, http_call& call,
                                   http_request& request) {
    if (!epoch_ && call.has_read_lease(data_owner::cluster())) {
      static_cast<void>(co_await read_epoch(call));
      call.renew_deadline();
    }
    const auto checked = check_client_body(row, call.client->uid, request.body);
    if (!checked)
      co_return client_error(checked.error());
    if (checked->channel)
      if (auto seen = co_await hidden_up_to(call, *checked->channel); !seen)
        co_return client_error(edit_error_of(seen.error()));
    request.body = checked->body;
    request.query = {};
    co_return for_client(co_await handlers_.at(&row)(call));
  }

  waiting<http_answer> run_paid(const client_call& row, http_call& call,
                                http_request& request) {
    http_answer res;
    try {
      res = co_await run_checked(row, call, request);
    } catch (const std::exception& e) {
      log().error("[client-api-threw] the handler of {} threw an exception: {}",
                  row.path, e.what());
      res = client_error({503, "unavailable", "internal error"});
    }
    budget_.end(call.client->uid);
    budget_.charge(call.client->uid,
                   res.body.size() / call_budget::response_bytes_per_call,
                   user_rate(), steady_ms());
    record_if_rejected(call, &row, res);
    res.content_epoch = epoch_;
    co_return res;
  }

  /// `row` is null for a path that the client API does not have.
  waiting<http_answer> serve(const client_call* row, http_request request) {
    auto call = call_for(request);
    http_answer unpaid;
    if (request.method == "OPTIONS") {
      unpaid = {204, "", {}};
    } else if (row == nullptr) {
      unpaid
        = client_error({404, "not_found", "the client API has no such call"});
    } else if (request.method != "POST") {
      unpaid
        = client_error({405, "invalid_request", "the method must be POST"});
    } else if (auto known = co_await identify(call); !known) {
      unpaid = client_error(known.error());
    } else if (co_await await_turn(call)) {
      co_return co_await run_paid(*row, call, request);
    } else {
      unpaid = client_error(too_many_calls());
    }
    co_return co_await respond_unpaid(call, std::move(unpaid));
  }

  http_options options_;
  std::map<const client_call*, http_handler> handlers_ = client_handlers();
  demo_files no_files_{""};
  synced_commands synced_;
  std::optional<std::uint64_t> epoch_;
  std::shared_ptr<mark_queue> marks_;
  call_budget budget_;
  salted_hash hash_;
  rate_table tokens_{rated_names_max};
  rate_table unpaid_{rated_names_max};
};

} // namespace

result<std::unique_ptr<http_listener>, std::string>
serve_client_api(const http_options& options) {
  return http_listener::start(options,
                              std::make_unique<client_service>(options));
}

} // namespace jindou::actors::http
