#include "actors/inspection/trace_queries/tap.hpp"

#include "actors/inspection/trace_queries/message_trace.hpp"
#include "messages/basics/hash.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// The longest time for which the shell command `tap` expects a message to
/// produce events. An event in the requested time range can belong to an
/// earlier message, so `tap` searches this much further back for messages.
constexpr std::int64_t journey_us = 10'000'000;

bool is_of_connection(trace_event x) {
  return x == trace_event::acked || x == trace_event::resent
         || x == trace_event::too_slow || x == trace_event::opened
         || x == trace_event::closed;
}

std::string in_words(traces::push x) {
  switch (x) {
  case traces::push::done:
    return {};
  case traces::push::too_slow:
    return ": reads too slowly";
  case traces::push::gone:
    return ": about to end";
  case traces::push::set_aside:
    return ": set aside";
  }
  return {};
}

std::string connection(connection_id x) {
  return "connection " + std::to_string(x);
}

std::string about_stream_event(const stream_trace& x) {
  auto res = fmt::format("{} ({}) from {}, {} ms", x.type, x.key, x.from_uid,
                         (x.ended_us - x.began_us) / 1'000);
  if (const auto waited_ms = (x.proposed_us - x.found_us) / 1'000;
      waited_ms != 0)
    res += fmt::format(", of which {} ms in the channel's queue", waited_ms);
  if (x.verdict != errc::none)
    res += ": " + std::string{to_string(x.verdict)};
  return res;
}

} // namespace

tapped::tapped(const trace_memory::view& from, const tap_question& what)
    : what_(what),
      ids_(what.stored.begin(), what.stored.end()),
      links_(what.open.begin(), what.open.end()) {
  auto since = what.after_us - journey_us;
  from.for_each([this](const trace& x) { know(x); }, since);
  if (!trips_.empty())
    from.for_each([this](const trace& x) { know_ids(x); }, since);
  for (const auto& x : late_)
    if (ids_.contains(x.first))
      ids_.insert(x.second);
  from.for_each(
    [this](const trace& x) {
      if (x.at_us > what_.after_us && x.at_us <= what_.until_us)
        read(x);
    },
    what.after_us);
  std::stable_sort(all_.begin(), all_.end(),
                   [](auto& a, auto& b) { return a.at_us < b.at_us; });
}

void tapped::add_stream_events(const stream_traces& from) {
  const auto* user = std::get_if<user_name>(&what_.of);
  const auto events = from.find([&](const stream_trace& x) {
    return x.ended_us > what_.after_us && x.ended_us <= what_.until_us
           && (user != nullptr ? x.from_uid == user->uid
                               : x.channel == std::get<channel_key>(what_.of));
  });
  all_.reserve(all_.size() + events.size());
  for (const auto& x : events)
    all_.push_back({x.ended_us, "stream event", spell(x.channel), x.id,
                    about_stream_event(x)});
  std::ranges::stable_sort(all_, {}, &event::at_us);
}

bool tapped::is_mine(const read_trace& x) const {
  if (auto* user = std::get_if<user_name>(&what_.of))
    return x.from_uid == user->uid;
  return is_sent_to(x, std::get<channel_key>(what_.of));
}

/// Collects the messages and connections that belong to the watched user or
/// channel.
void tapped::know(const trace& x) {
  if (x.what == trace_event::read) {
    if (read_trace in{x}; is_mine(in))
      trips_.insert(in.trip);
  } else if (x.what == trace_event::opened || x.what == trace_event::closed) {
    auto* user = std::get_if<user_name>(&what_.of);
    if (session_trace in{x}; user && in.uid == user->uid)
      links_.insert(in.who);
  } else if (x.what == trace_event::late) {
    late_.emplace_back(x.words[0], x.words[1]);
  }
}

void tapped::know_ids(const trace& x) {
  if (x.what != trace_event::answered)
    return;
  for (auto& one : answers_trace{x}.items)
    if (trips_.contains(one.trip))
      ids_.insert(one.id);
}

void tapped::note(const trace& x, std::string what, message_id id,
                  std::string about) {
  all_.push_back({x.at_us, std::move(what), {}, id, std::move(about)});
}

void tapped::read(const trace& x) {
  if (x.what == trace_event::read)
    read_arrival(x);
  else if (x.what == trace_event::submitted)
    read_trips(x, 1, "submitted to the channel");
  else if (x.what == trace_event::proposed)
    read_trips(x, 0, "proposed to the log");
  else if (x.what == trace_event::marks)
    read_trips(x, 0, "taken as read marks");
  else if (x.what == trace_event::answered)
    read_answers(x);
  else if (x.what == trace_event::pushed)
    read_push(x);
  else if (x.what == trace_event::push_full)
    read_full_push(x);
  else if (is_of_connection(x.what))
    read_link(x);
}

void tapped::read_arrival(const trace& x) {
  read_trace in{x};
  if (!is_mine(in))
    return;
  note(x, in.over_http ? "read over HTTP" : "read", 0,
       "from " + std::string{in.from_uid} + ", number "
         + std::string{in.client_msg_no});
  all_.back().channel = spell(channel_of(in));
}

void tapped::read_trips(const trace& x, std::size_t first, const char* what) {
  for (auto trip : x.words.subspan(first))
    if (trips_.contains(trip))
      note(x, what);
}

void tapped::read_answers(const trace& x) {
  for (auto& one : answers_trace{x}.items)
    if (trips_.contains(one.trip))
      note(x, "answered", one.id,
           one.verdict == errc::none ? "seq " + std::to_string(one.seq)
                                     : std::string{to_string(one.verdict)});
}

void tapped::read_full_push(const trace& x) {
  for (auto id : x.words)
    if (ids_.contains(id))
      note(x, "push queue full", id);
}

void tapped::read_push(const trace& x) {
  push_trace in{x};
  for (auto id : in.ids) {
    if (ids_.contains(id) && in.to.empty())
      note(x, "pushed", id, "nobody is on line");
    for (auto& one : in.to)
      if (ids_.contains(id) || links_.contains(one.to))
        note(x, "pushed", id, connection(one.to) + in_words(one.how));
  }
}

void tapped::read_link(const trace& x) {
  auto mine = links_.contains(x.words[0]);
  auto of_message = [&](const char* what, message_id id) {
    if (mine || ids_.contains(id))
      note(x, what, id, connection(x.words[0]));
  };
  if (x.what == trace_event::acked) {
    for (auto id : x.words.subspan(1))
      of_message("acknowledged", id);
  } else if (x.what == trace_event::resent) {
    of_message("written again", x.words[1]);
  } else if (mine) {
    note(x,
         x.what == trace_event::opened   ? "logged in"
         : x.what == trace_event::closed ? "connection ended"
                                         : "reads too slowly",
         0, connection(x.words[0]));
  }
}

table rows_of(const std::vector<tapped::event>& all, std::size_t limit,
              const clock_pair& now) {
  table res;
  res.columns
    = {{"at", kind::time}, {"event"}, {"channel"}, {"message_id"}, {"about"}};
  for (auto& x : all) {
    if (res.rows.size() == limit)
      break;
    res.rows.push_back({std::to_string(now.wall_ms_of(x.at_us)), x.what,
                        x.channel, x.id == 0 ? "" : std::to_string(x.id),
                        x.about});
  }
  return res;
}

} // namespace jindou::actors::inspection
