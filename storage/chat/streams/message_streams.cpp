#include "storage/chat/streams/message_streams.hpp"

#include <span>
#include <utility>

namespace jindou::storage {

namespace {

void add_delta(const command::event_put& x, stream_state& to) {
  if (x.effect == event_effect::replace)
    to.text.clear();
  to.text.insert(to.text.end(), x.event.text.begin(), x.event.text.end());
  to.snapshot = x.event.snapshot;
  to.status = stream_status::open;
}

void record_event(const command::event_put& x, std::uint64_t time,
                  message_streams& to) {
  auto event = x.event;
  if (event.content_bytes() == 0) {
    event.snapshot = std::move(to.own.snapshot);
    event.text = std::move(to.own.text);
  }
  if (event.status == stream_status::none)
    event.status = to.own.status;
  if (event.occurred_at == 0)
    event.occurred_at = time;
  event.seq = to.last_seq + 1;
  if (x.is_idempotent && !has_ended(event.status)) {
    event.seq = to.own.seq;
    event.status = stream_status::open;
  }
  to.own = std::move(event);
}

/// Content never passes between a private and a public stream.
bool shares_content(const stream_state& finish) {
  return finish.content_bytes() != 0 && !is_private(finish.visibility);
}

/// Counts what `close_by_finish` will add to the other streams.
void reserve_for_finish(const stream_state& finish, message_streams& of) {
  of.last_seq += of.running;
  if (shares_content(finish))
    of.other_bytes = of.other_bytes - of.running_public_bytes
                     + (of.running_public * finish.content_bytes());
}

} // namespace

message_streams::message_streams(std::vector<stream_state> all,
                                 const std::string& key) {
  own.key = key;
  for (auto& x : all) {
    last_seq = std::max(last_seq, x.seq);
    stopped = stopped || x.is_stopped();
    if (x.key == key) {
      own = std::move(x);
      is_new = false;
      continue;
    }
    if (x.key == main_stream && !x.has_had_private_event())
      main_bytes = x.text.size();
    finished = finished || x.key == finish_stream;
    others += x.key == finish_stream ? 0U : 1U;
    other_bytes += x.content_bytes();
    if (has_ended(x.status))
      continue;
    ++running;
    if (!x.has_had_private_event()) {
      ++running_public;
      running_public_bytes += x.content_bytes();
    }
  }
}

bool is_retried_delta(const command::event_put& x, const stream_state& old) {
  const auto& text = x.event.text;
  return x.offset && !text.empty() && *x.offset + text.size() <= old.text.size()
         && std::ranges::equal(
           text, std::span{old.text}.subspan(*x.offset, text.size()));
}

bool changes_stream(const command::event_put& x, const stream_state& old) {
  if (x.effect == event_effect::restore)
    return x.event.seq >= old.seq;
  return !has_ended(old.status)
         && (is_delta(x.effect) || x.event.event_id != old.event_id);
}

bool change_stream(const command::event_put& x, std::uint64_t time,
                   message_streams& of) {
  if (x.is_idempotent && x.event.key == finish_stream)
    reserve_for_finish(x.event, of);
  if (is_delta(x.effect))
    add_delta(x, of.own);
  else if (x.effect == event_effect::record)
    record_event(x, time, of);
  else
    of.own = x.event;
  return (of.others < streams_per_message_max || x.event.key == finish_stream)
         && of.other_bytes + of.own.content_bytes()
              <= stream_bytes_per_message_max;
}

errc check_event(const command::event_put& x, const message_streams& all) {
  if (changes_stream(x, all.own))
    return x.offset && *x.offset != all.own.text.size() ? errc::invalid_argument
                                                        : errc::none;
  return is_delta(x.effect) && (all.running != 0 || x.offset)
           ? errc::not_allowed
           : errc::none;
}

void close_by_finish(const stream_state& finish, std::uint32_t seq,
                     std::uint64_t time, stream_state& to) {
  to.status = finish.status;
  to.end_reason = finish.end_reason;
  to.seq = seq;
  to.event_id = finish.event_id + "/flush/" + to.key;
  to.event_type = "stream.close";
  to.occurred_at = finish.occurred_at != 0 ? finish.occurred_at : time;
  if (to.has_had_private_event()) {
    to.visibility = stream_state::private_mark + std::string{"private"};
    return;
  }
  to.visibility = "public";
  if (shares_content(finish)) {
    to.snapshot = finish.snapshot;
    to.text = finish.text;
  }
}

} // namespace jindou::storage
