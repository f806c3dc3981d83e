#include "actors/inspection/trace_queries/message_trace.hpp"

#include "actors/inspection/census/first_few.hpp"
#include "messages/basics/channel_id.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <tuple>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// The index for a temporary trace id that several messages have.
constexpr auto reused_trip = key_index::none - 1;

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

bool is_sent_to(const read_trace& x, const channel_key& channel) {
  // A stored id begins or ends with the id that the sender wrote.
  return x.channel_type == channel.type
         && (channel.id.starts_with(x.channel_id)
             || channel.id.ends_with(x.channel_id))
         && channel_of(x) == channel;
}

// -- one message --------------------------------------------------------------

stage message_progress::reached() const {
  if (is_answered() && (verdict != errc::none || end_of(stage::write) != 0))
    return stage::count;
  auto last = std::find_if(ended_us.rbegin(), ended_us.rend(),
                           [](auto us) { return us != 0; });
  return static_cast<stage>(ended_us.rend() - last);
}

std::int64_t message_progress::took_us(stage x) const {
  auto begin = began_us;
  for (std::size_t i = 0; i < static_cast<std::size_t>(x); ++i)
    begin = std::max(begin, ended_us[i]);
  return std::max<std::int64_t>(0, end_of(x) - begin);
}

std::int64_t message_progress::total_us() const {
  return std::max(began_us, *std::max_element(ended_us.begin(), ended_us.end()))
         - began_us;
}

// -- joining the records ------------------------------------------------------

message_traces::message_traces(const trace_memory::view& from,
                               std::int64_t since_us, const wanted& which)
    : from_(from) {
  auto each = [&](auto f) {
    from.for_each(
      [&](const trace& x) {
        if (x.at_us >= since_us)
          f(x);
      },
      since_us);
  };
  std::vector<std::pair<message_id, message_id>> late;
  each([&](const trace& x) {
    if (x.what == trace_event::read && which(read_trace{x}))
      reads_.push_back(x);
    else if (x.what == trace_event::late)
      late.emplace_back(x.words[0], x.words[1]);
  });
  if (reads_.empty())
    return;
  const auto seed = static_cast<std::uint64_t>(from.exact_since_us);
  by_trip_ = key_index{reads_.size(), seed};
  by_id_ = key_index{reads_.size() + late.size(), seed};
  begin();
  each([&](const trace& x) { follow(x); });
  follow_reused();
  // Several threads write to one connection, and each has its own records.
  for (auto& [connection, times] : written_)
    std::sort(times.begin(), times.end());
  for (const auto& [reported, stored] : late)
    rename(reported, stored);
  each([&](const trace& x) {
    if (x.what == trace_event::pushed)
      push(x);
  });
}

message_traces::message_traces(const trace_memory::view& from,
                               const channel_key& channel)
    : message_traces(
        from, 0, [&](const read_trace& x) { return is_sent_to(x, channel); }) {
  // nop
}

void message_traces::begin() {
  all_.reserve(reads_.size());
  for (const auto& x : reads_) {
    const read_trace in{x};
    auto& p = all_.emplace_back();
    p.trip = in.trip;
    p.began_us = x.at_us - in.waited_us;
    p.end_of(stage::read) = x.at_us;
  }
  for (std::uint32_t i = 0; i < all_.size(); ++i) {
    if (i + 32 < all_.size())
      by_trip_.prefetch(all_[i + 32].trip);
    const auto trip = all_[i].trip;
    auto& known = by_trip_[trip];
    if (known == key_index::none) {
      known = i;
      continue;
    }
    if (known != reused_trip)
      reused_.emplace_back(trip, reads_[known].at_us, known);
    reused_.emplace_back(trip, reads_[i].at_us, i);
    known = reused_trip;
  }
  std::sort(reused_.begin(), reused_.end());
}

stage message_traces::trace_step::ends() const {
  if (what == trace_event::submitted)
    return stage::permission;
  return what == trace_event::proposed ? stage::channel_queue : stage::apply;
}

void message_traces::follow(const trace& x) {
  switch (x.what) {
  case trace_event::submitted:
    follow_trips(x, 1, x.at_us - static_cast<std::int64_t>(x.words[0]));
    break;
  case trace_event::proposed:
  case trace_event::marks:
    follow_trips(x, 0, 0);
    break;
  case trace_event::answered:
    follow_answers(x);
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

/// The words of `x` from `first` on are temporary trace ids.
void message_traces::follow_trips(const trace& x, std::size_t first,
                                  std::int64_t earlier_us) {
  for (auto trip : x.words.subspan(first))
    by_trip_.prefetch(trip);
  for (auto trip : x.words.subspan(first))
    take({x.what, x.at_us, earlier_us, {trip}});
}

void message_traces::follow_answers(const trace& x) {
  const answers_trace all{x};
  for (const auto& one : all.items) {
    by_trip_.prefetch(one.trip);
    by_id_.prefetch(one.id);
  }
  for (const auto& one : all.items)
    take({x.what, x.at_us, all.committed_us, one});
}

void message_traces::take(const trace_step& x) {
  const auto i = by_trip_.find(x.of.trip);
  if (i == reused_trip)
    reused_steps_.push_back(x);
  else if (i != key_index::none && all_[i].end_of(stage::read) <= x.at_us)
    add_step(i, x);
}

/// A client can repeat a client seq before it has a response. A channel keeps
/// the order of a sender, so each step belongs to the oldest SEND that lacks
/// it.
void message_traces::follow_reused() {
  std::ranges::stable_sort(reused_steps_, {}, [](const trace_step& x) {
    return std::tuple{x.of.trip, x.at_us, x.ends()};
  });
  // For each stage, the first entry of `reused_` that may still lack it.
  std::array<std::size_t, stages> oldest{};
  for (const auto& x : reused_steps_) {
    const auto was_read = [&](std::size_t i) {
      return i < reused_.size()
             && reused_[i] <= std::tuple{x.of.trip, x.at_us, all_.size()};
    };
    auto& i = oldest.at(static_cast<std::size_t>(x.ends()));
    for (; was_read(i); ++i) {
      const auto& [trip, read_us, index] = reused_[i];
      // The step of an older SEND may be among the dropped records.
      const auto is_lost = read_us < from_.exact_since_us && was_read(i + 1);
      if (trip == x.of.trip && !is_lost && all_[index].end_of(x.ends()) == 0
          && !all_[index].is_answered()) {
        add_step(index, x);
        break;
      }
    }
  }
}

void message_traces::add_step(std::size_t i, const trace_step& x) {
  auto& p = all_[i];
  if (p.end_of(x.ends()) != 0)
    return;
  p.end_of(x.ends()) = x.at_us;
  p.is_marks = p.is_marks || x.what == trace_event::marks;
  if (x.what == trace_event::submitted && p.end_of(stage::read) <= x.earlier_us)
    p.end_of(stage::user_queue) = x.earlier_us;
  if (x.what != trace_event::answered)
    return;
  p.end_of(stage::log) = x.earlier_us;
  p.id = x.of.id;
  p.seq = x.of.seq;
  p.verdict = x.of.verdict;
  p.cause = x.of.cause;
  p.no_persist = x.of.no_persist;
  p.sync_once = x.of.sync_once;
  auto& known = by_id_[p.id];
  // A duplicate SEND gets the message id of the original. The id must map to
  // the SEND that got its response first.
  if (known == key_index::none || all_[known].end_of(stage::apply) > x.at_us)
    known = static_cast<std::uint32_t>(i);
}

/// Applies a `late` trace record.
void message_traces::rename(message_id reported, message_id stored) {
  const auto i = by_id_.find(reported);
  if (i == key_index::none)
    return;
  by_id_[stored] = i;
  all_[i].reported_id = std::exchange(all_[i].id, stored);
}

/// Updates the traces of the messages that a `pushed` trace record names. A
/// message has many receivers, so the slowest one determines when the stages
/// `push_queue` and `write` end.
void message_traces::push(const trace& x) {
  const push_trace in{x};
  for (auto id : in.ids)
    by_id_.prefetch(id);
  std::int64_t last = 0;
  for (auto id : in.ids) {
    const auto i = by_id_.find(id);
    if (i == key_index::none)
      continue;
    if (last == 0)
      last = written_us(in);
    auto& p = all_[i];
    p.end_of(stage::push_queue)
      = std::max(p.end_of(stage::push_queue), in.since_us);
    p.end_of(stage::write) = std::max(p.end_of(stage::write), last);
  }
}

/// Returns the time when the last connection of a push finished writing.
std::int64_t message_traces::written_us(const push_trace& x) const {
  auto last = x.since_us;
  for (const auto& one : x.to) {
    auto ends = written_.find(one.to);
    // A connection that has not taken the push can close much later.
    if (one.how != traces::push::done || ends == written_.end())
      continue;
    // Find the first time that the connection finished writing after the push
    // began. That write may already have included the message.
    auto end
      = std::lower_bound(ends->second.begin(), ends->second.end(), x.since_us);
    if (end != ends->second.end())
      last = std::max(last, *end);
  }
  return last;
}

// -- the results --------------------------------------------------------------

std::size_t message_traces::size() const {
  return static_cast<std::size_t>(
    std::ranges::count(all_, false, &message_progress::is_marks));
}

message_trace message_traces::with_names(std::size_t i) const {
  const read_trace in{reads_[i]};
  return {all_[i], std::string{in.from_uid}, channel_of(in),
          std::string{in.client_msg_no}, in.over_http};
}

std::vector<message_trace> message_traces::all() const {
  std::vector<message_trace> res;
  res.reserve(all_.size());
  for (std::size_t i = 0; i < all_.size(); ++i)
    if (!all_[i].is_marks)
      res.push_back(with_names(i));
  return res;
}

std::vector<message_trace> message_traces::with_id(message_id id) const {
  std::vector<message_trace> res;
  for (std::size_t i = 0; i < all_.size(); ++i)
    if (all_[i].id == id)
      res.push_back(with_names(i));
  return res;
}

std::vector<message_trace> message_traces::slowest(std::size_t limit,
                                                   std::int64_t now_us) const {
  first_few<std::int64_t, std::size_t> best{limit};
  for (std::size_t i = 0; i < all_.size(); ++i)
    if (const auto rank = -all_[i].total_until_us(now_us);
        !all_[i].is_marks && best.wants(rank))
      best.add(rank, i);
  std::vector<message_trace> res;
  for (auto i : best.take())
    res.push_back(with_names(i));
  return res;
}

} // namespace jindou::actors::inspection
