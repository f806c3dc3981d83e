#include "actors/inspection/trace_queries/message_trace.hpp"

#include "messages/basics/channel_id.hpp"

#include <algorithm>

namespace jindou::actors::inspection {

namespace {

constexpr auto nowhere = static_cast<std::size_t>(-1);

} // namespace

std::string_view to_string(stage x) {
  static constexpr std::array<std::string_view, stages + 1> names{
    "read",  "user_queue", "permission", "channel_queue", "log",
    "apply", "push_queue", "write",      "done"};
  return names.at(static_cast<std::size_t>(x));
}

channel_key channel_of(const read_trace& x) {
  return {x.channel_type,
          x.over_http
            ? std::string{x.channel_id}
            : stored_channel_id(x.from_uid, x.channel_id, x.channel_type)};
}

// -- one message --------------------------------------------------------------

stage message_trace::reached() const {
  if (is_answered() && (verdict != errc::none || end_of(stage::write) != 0))
    return stage::count;
  auto last = std::find_if(ended_us.rbegin(), ended_us.rend(),
                           [](auto us) { return us != 0; });
  return static_cast<stage>(ended_us.rend() - last);
}

std::int64_t message_trace::took_us(stage x) const {
  auto begin = began_us;
  for (std::size_t i = 0; i < static_cast<std::size_t>(x); ++i)
    begin = std::max(begin, ended_us[i]);
  return std::max<std::int64_t>(0, end_of(x) - begin);
}

std::int64_t message_trace::total_us() const {
  return std::max(began_us, *std::max_element(ended_us.begin(), ended_us.end()))
         - began_us;
}

// -- joining the records ------------------------------------------------------

message_traces::message_traces(const trace_memory::view& from,
                               std::int64_t since_us, const wanted& which) {
  auto each = [&](auto f) {
    from.for_each(
      [&](const trace& x) {
        if (x.at_us >= since_us)
          f(x);
      },
      since_us);
  };
  each([&](const trace& x) {
    if (x.what == trace_event::read)
      begin(x, which);
  });
  each([&](const trace& x) { follow(x); });
  // Several threads write to one connection, and each has its own records.
  for (auto& [connection, times] : written_)
    std::sort(times.begin(), times.end());
  each([&](const trace& x) {
    if (x.what != trace_event::late || !by_id_.contains(x.words[0]))
      return;
    auto i = by_id_.at(x.words[0]);
    by_id_[x.words[1]] = i;
    all_[i].reported_id = std::exchange(all_[i].id, x.words[1]);
  });
  each([&](const trace& x) {
    if (x.what == trace_event::pushed)
      push(x);
  });
}

void message_traces::begin(const trace& x, const wanted& which) {
  read_trace in{x};
  if (!which(in))
    return;
  message_trace p;
  p.from_uid = in.from_uid;
  p.channel = channel_of(in);
  p.client_msg_no = in.client_msg_no;
  p.over_http = in.over_http;
  p.trip = in.trip;
  p.began_us = x.at_us - in.waited_us;
  p.end_of(stage::read) = x.at_us;
  auto [i, fresh] = by_trip_.try_emplace(in.trip, all_.size());
  earlier_.push_back(fresh ? nowhere : std::exchange(i->second, all_.size()));
  all_.push_back(std::move(p));
}

/// Returns the message with the temporary trace id `trip`, or nullptr. Several
/// messages can have the same id, because a client can reuse a client seq or
/// message number. So the function chooses the last one that the node received
/// at or before `at_us`.
message_trace* message_traces::find(trip_id trip, std::int64_t at_us) {
  auto found = by_trip_.find(trip);
  if (found == by_trip_.end())
    return nullptr;
  message_trace* best = nullptr;
  for (auto i = found->second; i != nowhere; i = earlier_[i]) {
    auto read = all_[i].end_of(stage::read);
    if (read <= at_us && (!best || read > best->end_of(stage::read)))
      best = &all_[i];
  }
  return best;
}

void message_traces::end(std::span<const std::uint64_t> trips, stage which,
                         std::int64_t at_us) {
  for (auto trip : trips)
    if (auto* p = find(trip, at_us))
      p->end_of(which) = at_us;
}

void message_traces::follow(const trace& x) {
  switch (x.what) {
  case trace_event::submitted:
    end(x.words.subspan(1), stage::user_queue,
        x.at_us - static_cast<std::int64_t>(x.words[0]));
    end(x.words.subspan(1), stage::permission, x.at_us);
    break;
  case trace_event::proposed:
    end(x.words, stage::channel_queue, x.at_us);
    break;
  case trace_event::answered:
    answer(x);
    break;
  case trace_event::written:
  case trace_event::too_slow:
  case trace_event::closed:
    written_[x.words[0]].push_back(x.at_us);
    break;
  default:
    break;
  }
}

void message_traces::answer(const trace& x) {
  answers_trace all{x};
  for (auto& one : all.items) {
    auto* p = find(one.trip, x.at_us);
    if (p == nullptr || p->is_answered())
      continue;
    p->end_of(stage::log) = all.committed_us;
    p->end_of(stage::apply) = x.at_us;
    p->id = one.id;
    p->seq = one.seq;
    p->verdict = one.verdict;
    p->no_persist = one.no_persist;
    p->sync_once = one.sync_once;
    auto place = static_cast<std::size_t>(p - all_.data());
    auto [i, fresh] = by_id_.try_emplace(one.id, place);
    // A duplicate SEND gets the message id of the original. The id must map to
    // the SEND that got its response first.
    if (!fresh && all_[i->second].end_of(stage::apply) > x.at_us)
      i->second = place;
  }
}

/// Updates the traces of the messages that a `pushed` trace record names. A
/// message has many receivers, so the slowest one determines when the stages
/// `push_queue` and `write` end.
void message_traces::push(const trace& x) {
  push_trace in{x};
  auto last = in.since_us;
  for (auto& one : in.to) {
    auto ends = written_.find(one.to);
    if (ends == written_.end())
      continue;
    // Find the first time that the connection finished writing after the push
    // began. That write may already have included the message.
    auto end
      = std::lower_bound(ends->second.begin(), ends->second.end(), in.since_us);
    if (end != ends->second.end())
      last = std::max(last, *end);
  }
  for (auto id : in.ids) {
    auto i = by_id_.find(id);
    if (i == by_id_.end())
      continue;
    auto& p = all_[i->second];
    p.end_of(stage::push_queue)
      = std::max(p.end_of(stage::push_queue), in.since_us);
    p.end_of(stage::write) = std::max(p.end_of(stage::write), last);
  }
}

} // namespace jindou::actors::inspection
