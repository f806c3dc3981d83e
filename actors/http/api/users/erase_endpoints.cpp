#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/api/users/token_revocation.hpp"
#include "actors/node_api/files/erased_files.hpp"
#include "actors/node_api/write_access.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/files/file_keys.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/users/erasure_job.hpp"
#include "messages/users/kept_ban.hpp"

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

struct erase_request {
  std::string uid;
  bool keeps_ban = false;
};

erase_request parse_erase_request(json_fields& x) {
  erase_request res{parse_uid(x), x.flag("keep_ban")};
  x.refuse_if(res.uid == well_known::system_uid,
              "the system account cannot be erased");
  return res;
}

/// Reads the values that the group of a user stores about the user's erasure.
waiting<result<std::vector<named_value>>>
read_erasure_values(http_call& call, std::string_view prefix,
                    const std::string& uid) {
  return call.read(fetch_named_values{std::string{prefix} + erasure_key(uid),
                                      call.group_of(data_owner::user(uid)),
                                      {}});
}

/// Returns the newest unfinished job of a user.
waiting<result<std::optional<erasure_job>>> read_job(http_call& call,
                                                     const std::string& uid) {
  auto values = co_await read_erasure_values(call, running_erasure_prefix, uid);
  if (!values)
    co_return values.error();
  std::optional<erasure_job> res;
  for (auto& x : erasure_jobs_in(*values))
    if (!x.is_leftover() && (x.is_hiding() || !res || !res->is_hiding()))
      res = std::move(x);
  co_return res;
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
  result<std::size_t> count = std::size_t{0};
  if (call.options.node.has_level(fifth_feature_level))
    count = co_await count_pending_files(call, files_prefix_of(uid), is_hiding);
  if (count)
    json.number("files_pending", *count);
  co_return json.end();
}

/// The response has the status `while_hiding` if reads can still show data of
/// the user, and 200 otherwise.
waiting<result<http_answer>>
report_erasure(http_call& call, const std::string& uid, unsigned while_hiding) {
  auto job = co_await read_job(call, uid);
  if (!job)
    co_return job.error();
  const auto is_hiding = *job && (*job)->is_hiding();
  const auto status = is_hiding ? while_hiding : 200;
  auto json = erasure_json(uid, status, "none", {}, {});
  if (const auto& x = *job) {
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
  auto res = co_await report_erasure(call, uid, 200);
  if (!res)
    co_return res.error();
  co_return std::move(res->body);
}

/// A call for a user whose job is still hiding joins that job.
/// Errors: `too_large` if too many jobs are running.
waiting<result<void>> start_erasure(http_call& call, const std::string& uid) {
  auto job = co_await read_job(call, uid);
  if (!job)
    co_return job.error();
  std::vector<command::any> commands;
  if (*job && (*job)->is_hiding()) {
    commands.emplace_back(command::user_drop{uid});
  } else {
    // The limit is not worth a barrier in all groups.
    const fetch_named_values query{std::string{running_erasure_prefix}, 0, {}};
    auto all = co_await call.read_local(query);
    if (!all)
      co_return all.error();
    if (erasure_jobs_in(*all).size() >= running_erasures_max)
      co_return errc::too_large;
    const auto now = call.options.port->cluster_ms();
    commands = start_of_erasure(uid, static_cast<std::uint64_t>(now));
  }
  add_jwt_revocation(call, uid, commands);
  co_return co_await propose_for(call, uid, std::move(commands));
}

/// Stores the user's ban under a hash, before the job clears the flag. Does
/// nothing for a user who is not banned.
waiting<result<void, api_error>> keep_ban(http_call& call, std::string uid) {
  const auto ban = co_await check_bans(call, uid);
  if (ban == errc::none || ban == errc::send_banned)
    co_return result<void, api_error>{};
  if (ban != errc::banned)
    co_return error_of(ban, call.options.node);
  if (auto allowed
      = need_level_of(call, command::op::flag_put, "keeping a ban");
      !allowed)
    co_return allowed;
  std::vector<command::any> put;
  put.emplace_back(command::control_put{kept_ban_name(uid), "1"});
  if (auto done = co_await propose_for(call, uid, std::move(put)); !done)
    co_return error_of(done.error(), call.options.node);
  call.options.counters->add(counter::bans_kept);
  co_return result<void, api_error>{};
}

/// The tokens must be gone on all nodes first, or a client could log in again.
waiting<result<void>> close_erased_sessions(http_call& call,
                                            const std::string& uid) {
  call.note_change(data_owner::user(uid));
  if (auto visible = co_await call.wait_until_visible(); !visible)
    co_return visible;
  call.renew_deadline();
  end_sessions all;
  co_return co_await call.ask_user(uid, std::move(all));
}

waiting<void> wait_until_hidden(http_call& call, const std::string& uid) {
  const auto end = std::chrono::steady_clock::now() + hiding_wait_max;
  for (auto hiding = true; hiding && std::chrono::steady_clock::now() < end;) {
    co_await call.pause(hiding_poll_interval);
    auto job = co_await read_job(call, uid);
    hiding = job && *job && (*job)->is_hiding();
  }
}

/// As for a deletion, status 200 says that no node shows the data any more.
/// Until then, the status is 202 (Accepted).
waiting<api_result> erase_user(http_call& call, erase_request request) {
  const auto& uid = request.uid;
  // The log outlasts the erasure, so it must not name the user.
  call.order = "erase the user with the hash " + erasure_key(uid);
  if (auto allowed
      = need_level_of(call, command::op::user_drop, "erasing a user");
      !allowed)
    co_return allowed.error();
  if (request.keeps_ban)
    if (auto kept = co_await keep_ban(call, uid); !kept)
      co_return kept.error();
  auto done = co_await start_erasure(call, uid);
  if (!done && done.error() == errc::too_large)
    co_return invalid_request(
      std::to_string(running_erasures_max)
      + " users are being erased. Retry when one is done");
  if (done)
    done = co_await close_erased_sessions(call, uid);
  if (!done)
    co_return error_of(done.error(), call.options.node);
  co_await wait_until_hidden(call, uid);
  auto res = co_await report_erasure(call, uid, 202);
  if (!res)
    co_return error_of(res.error(), call.options.node);
  co_return *std::move(res);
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
