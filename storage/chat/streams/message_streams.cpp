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

void record_event(stream_state event, std::uint64_t time, message_streams& to) {
  if (event.content_bytes() == 0) {
    event.snapshot = std::move(to.own.snapshot);
    event.text = std::move(to.own.text);
  }
  if (event.status == stream_status::none)
    event.status = to.own.status;
  if (event.occurred_at == 0)
    event.occurred_at = time;
  event.seq = to.last_seq + 1;
  to.own = std::move(event);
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
    another_runs = another_runs || !has_ended(x.status);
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
  if (is_delta(x.effect))
    add_delta(x, of.own);
  else if (x.effect == event_effect::record)
    record_event(x.event, time, of);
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
  return is_delta(x.effect) && (all.another_runs || x.offset)
           ? errc::not_allowed
           : errc::none;
}

} // namespace jindou::storage
