#include "actors/chat/streams/api/event_owner.hpp"

#include "actors/chat/history/api/message_json.hpp"
#include "actors/chat/history/message_search.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/id_generator.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <chrono>
#include <vector>

namespace jindou::actors::http {

namespace {

using stream_origins = std::vector<stream_origin>;

/// For this long after a message is sent, v2 rejects events that use its
/// `client_msg_no` in a different channel.
constexpr std::chrono::minutes number_tied_for{10};

bool has_recent(const stream_origins& all, std::int64_t now_ms) {
  return std::ranges::any_of(all, [now_ms](const stream_origin& x) {
    const auto made = id_generator::milliseconds_of(x.id);
    // A clock that was ahead has made ids far in the future.
    return abs(std::chrono::milliseconds{now_ms - made}) < number_tied_for;
  });
}

std::string origin_note(const std::string& client_msg_no) {
  return "stream/" + client_msg_no;
}

/// The content of a note. The channel id is empty if there is no note.
struct noted_origin {
  stream_origin origin;
  bool no_persist = false;
};

waiting<result<noted_origin>>
read_origin_note(http_call& call, const std::string& client_msg_no) {
  CO_TRY(note, co_await read_note(call, origin_note(client_msg_no)));
  json_fields x{note};
  noted_origin out;
  out.origin.channel = read_stored_channel(x);
  out.origin.from_uid = x.name("from_uid");
  out.origin.id = static_cast<message_id>(x.number("message_id", 0, INT64_MAX));
  out.no_persist = x.flag("no_persist");
  co_return out;
}

channel_key channel_meant(const command::event_put& x,
                          std::string_view else_from) {
  return stored_channel(x.channel, x.from_uid.empty() ? else_from : x.from_uid,
                        channel_use::send);
}

/// True if `origin` is in the channel `meant` or in its command channel.
bool is_in_channel(const stream_origin& origin, const channel_key& meant) {
  return meant.type == origin.channel.type
         && meant.id == without_command_suffix(origin.channel.id);
}

/// Returns the newest origin in the channel that `x` names, or null.
const stream_origin* origin_meant(const command::event_put& x,
                                  const stream_origins& all) {
  const stream_origin* res = nullptr;
  for (const auto& one : all)
    if (is_in_channel(one, channel_meant(x, one.from_uid))
        && (res == nullptr || one.id > res->id))
      res = &one;
  return res;
}

/// Returns the groups that may have the message of `x`. If `x` names
/// its channel fully, other groups can only show a mismatch. A group without a
/// leader must not delay the event for that.
data_owners groups_to_search(const http_call& call,
                             const command::event_put& x) {
  auto res = call.data_groups();
  if (!needs_origin(x))
    std::erase_if(res, [&](auto group) { return !call.has_read_lease(group); });
  return res;
}

/// Returns streamed messages with the `client_msg_no` of `x`. It waits for
/// further groups only while none of them is in the channel that `x` names.
waiting<result<stream_origins>> read_origins(http_call& call,
                                             const command::event_put& x) {
  fetch_stream_origins query{
    channel_meant(x, well_known::system_uid), x.client_msg_no, {}};
  auto all = co_await call.read(query);
  if (!all || origin_meant(x, *all) != nullptr)
    co_return all;
  CO_TRY(note, co_await read_origin_note(call, x.client_msg_no));
  const auto& noted = note.origin;
  if (call.in_cluster()
      && !is_in_channel(noted, channel_meant(x, noted.from_uid))) {
    auto groups = groups_to_search(call, x);
    const auto here = co_await call.catch_up(groups);
    if (needs_origin(x))
      CO_TRY(here);
    all = co_await call.read(query);
  }
  if (all && !noted.channel.id.empty())
    all->push_back(noted);
  co_return all;
}

stream_owner as_stream_owner(const stored_message& x) {
  return {.seq = x.seq,
          .id = x.body.message_id,
          .from_uid = std::string{x.body.from_uid},
          .is_streamed = (x.body.setting & wire::setting::stream) != 0};
}

bool is_wanted_stream(const stream_origin& wanted, const stream_owner& x) {
  return x.is_streamed && (wanted.id == 0 || wanted.id == x.id)
         && (wanted.from_uid.empty() || wanted.from_uid == x.from_uid);
}

} // namespace

bool needs_origin(const command::event_put& x) {
  return channel_meant(x, "a") != channel_meant(x, "b");
}

waiting<result<void>> keep_origin(http_call& call,
                                  const std::string& client_msg_no,
                                  const stream_origin& x, bool no_persist) {
  fetch_stream_origins query{x.channel, client_msg_no, {}};
  auto all = co_await call.read(std::move(query));
  if (all && std::ranges::count(*all, x.id, &stream_origin::id) > 0)
    co_return result<void>{};
  auto note = channel_json(x.channel);
  note.text("from_uid", x.from_uid).number("message_id", x.id);
  if (no_persist)
    note.number("no_persist", 1);
  co_return co_await keep_note(call, origin_note(client_msg_no), note.end());
}

waiting<result<stream_origin>> origin_of(http_call& call,
                                         const command::event_put& x) {
  CO_TRY(all, co_await read_origins(call, x));
  if (const auto* meant = origin_meant(x, all))
    co_return *meant;
  stream_origin out;
  out.from_uid = well_known::system_uid;
  out.channel = channel_meant(x, out.from_uid);
  if (all.empty())
    co_return out;
  message_query same_number;
  same_number.channel = out.channel;
  same_number.client_msg_nos.push_back(x.client_msg_no);
  CO_TRY(found, co_await find_messages(call, same_number));
  if (!found.empty()) {
    out.from_uid = found.front().body.from_uid;
    out.id = found.front().body.message_id;
  } else if (has_recent(all, call.options.port->cluster_ms())) {
    co_return errc::not_found;
  }
  co_return out;
}

waiting<result<stream_owner>>
find_stream_owner(http_call& call, const channel_key& channel,
                  const std::string& client_msg_no) {
  fetch_stream_owner query;
  query.channel = channel;
  query.client_msg_no = client_msg_no;
  stream_owner res;
  auto may_be_removed = false;
  for (; query.up_to != 0; query.up_to = res.rest) {
    CO_TRY(step, co_await call.read(query));
    res = step;
    may_be_removed = may_be_removed || res.may_be_removed;
  }
  res.may_be_removed = may_be_removed && res.seq == 0;
  if (res.may_be_removed) {
    CO_TRY(note, co_await read_origin_note(call, client_msg_no));
    // A noPersist message was never stored, so it cannot have been removed.
    res.may_be_removed = !note.no_persist || note.origin.channel != channel;
  }
  co_return res;
}

waiting<result<stream_owner>> find_streamed(http_call& call,
                                            const stream_origin& wanted,
                                            const std::string& client_msg_no,
                                            stream_owner newest) {
  if (is_wanted_stream(wanted, newest))
    co_return newest;
  message_filter fits = [&wanted](const stored_message& x) {
    return is_wanted_stream(wanted, as_stream_owner(x));
  };
  CO_TRY(found, co_await find_by_number(call, wanted.channel, client_msg_no,
                                        std::move(fits)));
  co_return found ? as_stream_owner(*found) : stream_owner{};
}

waiting<result<channel_key>> channel_of_event(http_call& call,
                                              const command::event_put& x) {
  if (!needs_origin(x))
    co_return channel_meant(x, well_known::system_uid);
  CO_TRY(origin, co_await origin_of(call, x));
  co_return std::move(origin.channel);
}

} // namespace jindou::actors::http
