#include "actors/chat/files/erased_files.hpp"
#include "actors/chat/users/api/token_revocation.hpp"
#include "actors/chat/users/erasure.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

// The endpoints that start the erasure of a user and report its progress.

namespace jindou::actors::http {

namespace {

/// /user/erase waits this long for the data to be hidden. That is enough for
/// most users, so most back ends need not poll.
constexpr std::chrono::seconds hiding_wait_max{3};
constexpr std::chrono::milliseconds hiding_poll_interval{25};

erasure_request parse_erase_request(json_fields& x) {
  erasure_request res{parse_uid(x), x.optional_flag("keep_ban").value_or(true),
                      x.flag("keep_reports")};
  x.refuse_if(res.uid == well_known::system_uid,
              "the system account cannot be erased");
  return res;
}

json_object erasure_json(std::string_view uid, unsigned status,
                         std::string_view state, const erasure_counts& counts,
                         const std::vector<node_id>& pending) {
  json_object res;
  res.number("status", status)
    .text("state", state)
    .number("messages", counts.messages)
    .number("chats", counts.chats)
    .number("memberships", counts.memberships)
    .array("pending_nodes", pending,
           [](node_id x) { return std::to_string(x); })
    .text("files_prefix", files_prefix_of(uid));
  return res;
}

/// Leaves `files_pending` out if this node cannot read a Raft group.
waiting<std::string> with_pending_files(http_call& call, json_object json,
                                        std::string uid, bool is_hiding) {
  const auto files
    = co_await count_pending_files(call, files_prefix_of(uid), is_hiding);
  if (files)
    json.number("files_pending", files->count);
  if (files && files->recheck_ms != 0
      && file_store_of(call.options.config->files) == file_store::bucket)
    json.text("files_recheck_at", time_text(files->recheck_ms));
  co_return json.end();
}

/// The response has the status `while_hiding` if reads can still show data of
/// the user, and 200 otherwise.
waiting<result<http_answer>>
report_erasure(http_call& call, const std::string& uid, unsigned while_hiding) {
  CO_TRY(job, co_await read_erasure_job(call, uid));
  const auto is_hiding = job && job->is_hiding();
  const auto status = is_hiding ? while_hiding : 200;
  auto json = erasure_json(uid, status, "none", {}, {});
  if (const auto& x = job) {
    json
      = erasure_json(uid, status, is_hiding ? "hiding" : "erasing", x->counts(),
                     x->pending(call.options.node.data_holders()));
    json.text("started_at", time_text(x->started));
  } else if (auto values
             = co_await read_erasure_values(call, finished_erasure_prefix, uid);
             !values) {
    co_return values.error();
  } else if (!values->empty()) {
    const auto done = finished_erasure_in(values->front().value);
    json = erasure_json(uid, status, "done", done.counts, {});
    json.text("started_at", time_text(done.started))
      .text("finished_at", time_text(done.finished));
  }
  auto body
    = co_await with_pending_files(call, std::move(json), uid, is_hiding);
  co_return http_answer{status, std::move(body)};
}

waiting<result<std::string>> erasure_status(http_call& call, std::string uid) {
  CO_TRY(res, co_await report_erasure(call, uid, 200));
  co_return std::move(res.body);
}

erasure_setting setting_of(const http_call& call, const std::string& uid) {
  erasure_setting res{call.options.port->cluster_ms()};
  add_jwt_revocation(call, uid, res.revocation);
  return res;
}

waiting<void> wait_until_hidden(http_call& call, const std::string& uid) {
  const auto end = std::chrono::steady_clock::now() + hiding_wait_max;
  for (auto hiding = true; hiding && std::chrono::steady_clock::now() < end;) {
    co_await call.pause(hiding_poll_interval);
    auto job = co_await read_erasure_job(call, uid);
    hiding = job && *job && (*job)->is_hiding();
  }
}

/// As for a deletion, status 200 says that no node shows the data any more.
/// Until then, the status is 202 (Accepted).
waiting<api_result> erase_user(http_call& call, erasure_request request) {
  const auto& uid = request.uid;
  // The log outlasts the erasure, so it must not name the user.
  call.order = "erase the user with the hash " + erasure_key(uid);
  const auto done
    = co_await start_erasure(call, request, setting_of(call, uid));
  if (!done && done.error() == errc::too_large)
    co_return api_error{429, "resource_exhausted",
                        std::to_string(running_erasures_max)
                          + " users are being erased. Retry when one is done"};
  CO_TRY(done);
  call.options.counters->add(counter::bans_kept, *done ? 1 : 0);
  // A back end that erases many users would start each only after another one.
  if (!co_await has_many_erasures(call))
    co_await wait_until_hidden(call, uid);
  CO_TRY(res, co_await report_erasure(call, uid, 202));
  co_return std::move(res);
}

} // namespace

std::span<const route> erase_routes() {
  static constexpr route rows[]{
    route::write("/user/erase", steps<parse_erase_request, erase_user>),
    route::read("/user/erase_status", steps<parse_uid, erasure_status>),
  };
  return rows;
}

} // namespace jindou::actors::http
