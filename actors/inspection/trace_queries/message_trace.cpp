#include "actors/inspection/trace_queries/message_trace.hpp"

#include "actors/inspection/census/first_few.hpp"
#include "messages/basics/channel_id.hpp"

#include <algorithm>
#include <iterator>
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

/// Returns the message with the temporary trace id `trip`, or nullptr. Several
/// messages can have the same id, because a client can reuse a client seq or
/// message number. So the function chooses the last one that the node received
/// at or before `at_us`.
message_progress* message_traces::find(trip_id trip, std::int64_t at_us) {
  const auto i = by_trip_.find(trip);
  if (i == key_index::none)
    return nullptr;
  if (i != reused_trip)
    return all_[i].end_of(stage::read) <= at_us ? &all_[i] : nullptr;
  const auto later = std::upper_bound(reused_.begin(), reused_.end(),
                                      std::tuple{trip, at_us, all_.size()});
  if (later == reused_.begin())
    return nullptr;
  auto& last = all_[std::get<2>(*std::prev(later))];
  return last.trip == trip ? &last : nullptr;
}

void message_traces::follow(const trace& x) {
  switch (x.what) {
  case trace_event::submitted:
    follow_submitted(x);
    break;
  case trace_event::proposed:
    for (auto trip : x.words)
      by_trip_.prefetch(trip);
    for (auto trip : x.words)
      if (auto* p = find(trip, x.at_us))
        p->end_of(stage::channel_queue) = x.at_us;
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

void message_traces::follow_submitted(const trace& x) {
  const auto taken_us = x.at_us - static_cast<std::int64_t>(x.words[0]);
  for (auto trip : x.words.subspan(1))
    by_trip_.prefetch(trip);
  for (auto trip : x.words.subspan(1)) {
    if (auto* p = find(trip, taken_us))
      p->end_of(stage::user_queue) = taken_us;
    if (auto* p = find(trip, x.at_us))
      p->end_of(stage::permission) = x.at_us;
  }
}

void message_traces::answer(const trace& x) {
  answers_trace all{x};
  for (const auto& one : all.items) {
    by_trip_.prefetch(one.trip);
    by_id_.prefetch(one.id);
  }
  for (auto& one : all.items) {
    auto* p = find(one.trip, x.at_us);
    if (p == nullptr || p->is_answered())
      continue;
    p->end_of(stage::log) = all.committed_us;
    p->end_of(stage::apply) = x.at_us;
    p->id = one.id;
    p->seq = one.seq;
    p->verdict = one.verdict;
    p->cause = one.cause;
    p->no_persist = one.no_persist;
    p->sync_once = one.sync_once;
    auto& known = by_id_[one.id];
    // A duplicate SEND gets the message id of the original. The id must map to
    // the SEND that got its response first.
    if (known == key_index::none || all_[known].end_of(stage::apply) > x.at_us)
      known = static_cast<std::uint32_t>(p - all_.data());
  }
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
    if (ends == written_.end())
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

message_trace message_traces::with_names(std::size_t i) const {
  const read_trace in{reads_[i]};
  return {all_[i], std::string{in.from_uid}, channel_of(in),
          std::string{in.client_msg_no}, in.over_http};
}

std::vector<message_trace> message_traces::all() const {
  std::vector<message_trace> res;
  res.reserve(all_.size());
  for (std::size_t i = 0; i < all_.size(); ++i)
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
    if (const auto rank = -all_[i].total_until_us(now_us); best.wants(rank))
      best.add(rank, i);
  std::vector<message_trace> res;
  for (auto i : best.take())
    res.push_back(with_names(i));
  return res;
}

} // namespace jindou::actors::inspection
