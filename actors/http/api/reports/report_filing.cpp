#include "actors/http/api/reports/report_filing.hpp"

#include "actors/http/api/files/chat_files.hpp"
#include "actors/http/api/reports/evidence.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/steps.hpp"
#include "actors/node_api/files/hold_writes.hpp"
#include "actors/node_api/message_search.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/reports/report_reads.hpp"
#include "actors/node_api/reports/report_rows.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/files/file_keys.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/rate_limits.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

/// Returns the last message that the reporter may not read. The limits of a
/// user also apply when the back end files the report.
waiting<result<message_seq>> hidden_from_reporter(http_call& call,
                                                  const report& x) {
  if (is_foreign_chat(x.channel))
    co_return errc::not_subscribed;
  fetch_reader_ranges query{
    x.reporter, {x.channel}, is_since_join(*call.options.config), {}};
  const auto found = co_await call.read(std::move(query));
  if (!found)
    co_return found.error();
  const auto& range = found->front();
  if (range.access != errc::none)
    co_return range.access;
  co_return message_seq{std::max(range.deleted_at, range.joined_after)};
}

/// Gives the report its own holds for the files of `chat` among `named`, and
/// returns their keys. It leaves out a file that has just been recalled.
waiting<result<std::vector<std::string>>>
hold_evidence(http_call& call, const report& x, channel_key chat,
              std::vector<std::string> named) {
  const auto known = co_await files_of_channel(call, chat, named);
  if (!known)
    co_return known.error();
  auto res = evidence_keys(std::move(named), *known);
  const keyed::file_holder holder{keyed::holder_kind::report, x.id};
  std::vector<hold_copy> copies;
  for (const auto& key : res)
    if (is_managed_key(key))
      copies.push_back({places_for_readers(chat, key), {key, holder}});
  const auto done
    = co_await copy_holds(call, data_owner::user(x.reporter), copies);
  if (!done)
    co_return done.error();
  for (std::size_t i = 0; i < copies.size(); ++i)
    if ((*done)[i] != errc::none)
      std::erase(res, copies[i].target.key);
  co_return res;
}

waiting<result<copied_message>> copy_with_files(http_call& call,
                                                const report& x,
                                                const stored_message& message,
                                                std::size_t payload_bytes_max) {
  auto keys
    = co_await hold_evidence(call, x, x.channel, named_file_keys(message));
  if (!keys)
    co_return keys.error();
  auto res = copy_as_evidence(message, payload_bytes_max);
  res.file_keys = *std::move(keys);
  co_return res;
}

/// Finds out what is reported, and copies the message if it is one.
waiting<result<void>> add_report_target(http_call& call, report& x,
                                        report_evidence& seen,
                                        message_seq hidden) {
  if (x.message_id == 0) {
    const auto is_user = x.channel.type == channel_type::person;
    x.kind = is_user ? report_kind::user : report_kind::group;
    x.target = x.channel;
    if (is_user)
      x.target.id = peer_channel_id(x.channel, x.reporter);
    co_return result<void>{};
  }
  const message_query wanted{
    .channel = x.channel, .ids = {x.message_id}, .with_deleted = true};
  const auto found = co_await find_messages(call, wanted);
  if (!found || found->empty() || found->front().seq <= hidden)
    co_return found ? errc::not_found : found.error();
  auto copy = co_await copy_with_files(call, x, found->front(),
                                       reported_payload_bytes_max);
  if (!copy)
    co_return copy.error();
  x.seq = copy->seq;
  if (!copy->from_uid.empty())
    x.target = {channel_type::person, copy->from_uid};
  seen.message = *std::move(copy);
  co_return result<void>{};
}

waiting<result<void>> add_earlier_messages(http_call& call, const report& x,
                                           report_evidence& seen,
                                           message_seq hidden) {
  if (x.seq == hidden + 1)
    co_return result<void>{};
  const history_range range{x.channel, hidden + 1, x.seq == 0 ? 0 : x.seq - 1,
                            earlier_messages_max};
  const auto found = co_await read_applied(call, range);
  if (!found)
    co_return found.error();
  for (const auto& one : found->messages) {
    auto copy
      = co_await copy_with_files(call, x, one, earlier_payload_bytes_max);
    if (!copy)
      co_return copy.error();
    seen.earlier.push_back(*std::move(copy));
  }
  co_return result<void>{};
}

waiting<result<void>> add_target_profile(http_call& call, const report& x,
                                         report_evidence& seen) {
  using keyed::profile_row;
  if (x.target.id.empty())
    co_return result<void>{};
  auto query = keyed::query_rows(keyed::row_with<profile_row>(x.target));
  auto found = co_await call.read(std::move(query));
  if (!found)
    co_return found.error();
  for (const auto& row : keyed::rows_as<profile_row>(*std::move(found))) {
    std::vector<std::string> logo{row.logo};
    auto keys = co_await hold_evidence(call, x, files_channel_of(x.target),
                                       std::move(logo));
    if (!keys)
      co_return keys.error();
    seen.profile = {row.name, row.logo, row.extra, *std::move(keys)};
  }
  co_return result<void>{};
}

/// The command checks the limit again. This check keeps a user who has reached
/// it from writing evidence into the log.
waiting<result<void>> need_daily_report(http_call& call, const report& x) {
  using keyed::daily_reports_row;
  auto query
    = keyed::query_rows(keyed::row_with<daily_reports_row>(x.reporter));
  auto found = co_await call.read(std::move(query));
  if (!found)
    co_return found.error();
  const auto now = static_cast<std::uint64_t>(call.options.port->cluster_ms());
  for (auto& row : keyed::rows_as<daily_reports_row>(*std::move(found)))
    if (!row.charge(x.reason, now))
      co_return errc::too_large;
  co_return result<void>{};
}

waiting<result<void>> add_evidence(http_call& call, report& x,
                                   message_seq hidden) {
  auto& seen = x.evidence.emplace();
  auto done = co_await add_report_target(call, x, seen, hidden);
  if (done)
    done = co_await add_earlier_messages(call, x, seen, hidden);
  if (done)
    done = co_await add_target_profile(call, x, seen);
  co_return done;
}

/// Errors: `errc::too_large` beyond the daily limit.
waiting<result<void>> store_report(http_call& call, report& x) {
  const auto hidden = co_await hidden_from_reporter(call, x);
  if (!hidden)
    co_return hidden.error();
  const auto owner = data_owner::user(x.reporter);
  x.id = report_id_of(x, call.group_of(owner));
  std::vector<std::string> ids{x.id};
  const auto old = co_await find_reports(call, std::move(ids), false);
  if (!old || (!old->empty() && old->front().state == report_state::open))
    co_return old ? result<void>{} : old.error();
  auto ready = co_await need_daily_report(call, x);
  if (ready)
    ready = co_await add_evidence(call, x, *hidden);
  if (!ready)
    co_return ready;
  std::vector<command::any> one;
  one.emplace_back(filing_of(x));
  const auto done = co_await call.propose(owner, one);
  if (done)
    call.options.counters->add(counter::reports_filed, done->front().changed);
  co_return first_error(done);
}

} // namespace

waiting<result<std::string, api_error>> file_report(http_call& call, report x) {
  if (auto ready = need_level_of(call, command::op::report_put, "a report");
      !ready)
    co_return ready.error();
  const auto done = co_await store_report(call, x);
  if (done)
    co_return std::move(x.id);
  const auto why = done.error();
  if (why == errc::not_found || why == errc::not_subscribed)
    co_return message_error_of(why);
  if (why != errc::too_large)
    co_return error_of(why, call.options.node);
  call.options.counters->add(counter::reports_rejected);
  co_return api_error{
    409, "limit_reached",
    "a user can file at most " + std::to_string(rate_limits::reports.amount)
      + " reports a day. The limit starts again at midnight UTC"};
}

waiting<void> report_block(http_call& call, std::string uid,
                           std::string target) {
  if (!call.options.config->moderation.report_blocks)
    co_return;
  report x;
  x.reason = report_reason::blocked;
  x.channel = {channel_type::person, person_channel_id(uid, target)};
  x.reporter = std::move(uid);
  if (!co_await file_report(call, std::move(x)))
    call.options.counters->add(counter::blocks_unreported);
}

} // namespace jindou::actors::http
