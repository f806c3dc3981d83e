#include "actors/chat/imports/api/import_requests.hpp"
#include "actors/chat/imports/api/imported_state_calls.hpp"
#include "actors/chat/streams/api/event_requests.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/repair_pass.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>

// The endpoints that import data from another server, for data that no other
// endpoint can set. An import triggers no push and no webhook. Every request is
// safe to retry.

namespace jindou::actors::http {

namespace {

using import_outcome = std::vector<command::applied>;

constexpr std::size_t overlaps_at_once = 16;
constexpr std::size_t devices_at_once = 64;

waiting<result<void, api_error>>
note_all_stored(http_call& call, std::span<imported_history> wave) {
  std::vector<history_range> ranges;
  ranges.reserve(wave.size());
  for (const auto& x : wave)
    ranges.push_back(x.overlap());
  call.renew_deadline();
  auto stored = co_await read_applied_all(call, ranges);
  result<void, api_error> fits;
  for (std::size_t i = 0; fits && i < wave.size(); ++i) {
    CO_TRY(stored[i]);
    fits = wave[i].note_stored(*stored[i]);
  }
  co_return fits;
}

/// These rows are a step of their own. So below their feature level, a call
/// fails before it has stored anything else.
waiting<result<void>>
put_readings(http_call& call, std::vector<keyed::imported_reading_row> all) {
  const auto group_of = [&call](const auto& x) {
    return call.group_of(data_owner::channel(x.channel));
  };
  std::ranges::stable_sort(all, {}, group_of);
  proposal_list rows;
  for (const auto& x : all)
    rows.add(data_owner::group(group_of(x)), keyed::put_row(x));
  co_return first_error(co_await call.propose_all(std::move(rows)));
}

api_error import_failure(http_call& call, errc e) {
  if (e == errc::not_allowed)
    return invalid_request("a channel was written to during this call");
  if (e == errc::too_large)
    return invalid_request(std::string{imported_pins_text});
  return error_of(e, call.options.node);
}

/// Imports the messages that are not stored yet. It checks all channels before
/// it writes, so a request that fails the check changes nothing and a retry
/// adds no message to the log.
waiting<result<import_outcome, api_error>>
import_messages(http_call& call, std::vector<imported_history> all) {
  call.catch_up_ahead();
  for (std::span left{all}; !left.empty();) {
    auto wave = left.first(std::min(overlaps_at_once, left.size()));
    left = left.subspan(wave.size());
    CO_TRY(co_await note_all_stored(call, wave));
  }
  std::vector<keyed::imported_reading_row> readings;
  proposal_list fresh;
  for (const auto& one : all) {
    if (one.counts_as_read && one.begins_channel())
      readings.push_back({one.channel});
    for (const auto& x : one.messages)
      x.add_commands(one.channel, fresh);
  }
  call.adds_only_messages();
  CO_TRY(co_await put_readings(call, std::move(readings)));
  auto done = co_await call.propose_all(std::move(fresh));
  if (!done)
    co_return import_failure(call, done.error());
  // Only the result of a message has a sequence number.
  std::erase_if(*done, [](const auto& x) { return x.seq == 0; });
  co_return *std::move(done);
}

waiting<result<import_outcome>>
import_conversations(http_call& call, imported_conversations all) {
  CO_TRY(co_await put_readings(call, std::move(all.readings)));
  proposal_list rows;
  for (const auto& x : all.rows)
    rows.add(data_owner::user(x.uid), x);
  co_return co_await call.propose_all(std::move(rows));
}

waiting<result<import_outcome>>
remove_conversations(http_call& call,
                     std::vector<command::conversation_drop> all) {
  proposal_list rows;
  data_owners owners;
  for (const auto& x : all) {
    rows.add(data_owner::user(x.uid), x);
    owners.push_back(data_owner::user(x.uid));
    owners.push_back(data_owner::channel(x.channel));
    // An allow list creates the conversation of a one-to-one chat.
    if (const auto peer = peer_channel_id(x.channel, x.uid); !peer.empty())
      owners.push_back(data_owner::channel(channel_type::person, peer));
  }
  CO_TRY(co_await finish_changes(call, std::move(owners)));
  co_return co_await call.propose_all(std::move(rows));
}

/// The writes go through the user actors, which cache the devices. Unlike
/// /user/token, this also stores the token of a banned user.
waiting<result<import_outcome>>
import_devices(http_call& call, std::vector<command::device_put> all) {
  for (std::span left{all}; !left.empty();) {
    const auto wave = left.first(std::min(devices_at_once, left.size()));
    left = left.subspan(wave.size());
    call.renew_deadline();
    std::vector<waiting<result<void>>> started;
    started.reserve(wave.size());
    for (auto& x : wave)
      started.push_back(
        write_token(call, x.uid, {x.flag, x.level, std::move(x.token), {}}));
    for (auto& x : started)
      CO_TRY(co_await std::move(x));
  }
  co_return import_outcome(all.size());
}

std::vector<command::event_put> parse_imported_events(json_fields& x) {
  const import_form form{x};
  auto res = parse_imported_streams(x);
  for (auto& one : res)
    one.channel = form.stored(std::move(one.channel));
  return res;
}

auto import_streams(http_call& call,
                    const std::vector<command::event_put>& all) {
  proposal_list rows;
  for (const auto& x : all)
    rows.add(x.channel, x);
  call.adds_only_messages();
  return call.propose_all(std::move(rows));
}

std::string imported_json(const import_outcome& all) {
  auto n = std::ranges::count(all, false, &command::applied::duplicate);
  return ok_with(
    json_object{}.number("imported", static_cast<std::uint64_t>(n)).end());
}

} // namespace

std::span<const route> import_routes() {
  static constexpr route rows[]{
    route::write(
      "/import/messages",
      steps<parse_imported_histories, import_messages, imported_json>),
    route::write(
      "/import/conversations",
      steps<parse_imported_conversations, import_conversations, imported_json>),
    route::write(
      "/import/conversations_remove",
      steps<parse_removed_conversations, remove_conversations, ok_json>),
    route::write("/import/devices",
                 steps<parse_imported_devices, import_devices, imported_json>),
    route::read("/import/state",
                steps<parse_imported_state, read_imported_state>),
    route::write("/import/events",
                 steps<parse_imported_events, import_streams, imported_json>),
  };
  return rows;
}

} // namespace jindou::actors::http
