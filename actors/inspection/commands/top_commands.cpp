// The commands `ps` and `top`. They list actors or sessions, by name or by
// load.

#include "actors/inspection/census/census.hpp"
#include "actors/inspection/census/first_few.hpp"
#include "actors/inspection/commands/pool_commands.hpp"
#include "actors/inspection/figures.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <tuple>

namespace jindou::actors::inspection {

namespace {

constexpr std::array<std::string_view, 4> listed_kinds{"user", "channel",
                                                       "session", "pusher"};

table actors_of(const census& x) {
  table res;
  res.columns = {{"actor"},
                 {"queue", kind::number},
                 {"age", kind::duration},
                 {"rate", kind::number},
                 {"busy", kind::percent},
                 {"state"}};
  for (auto& a : x.first)
    res.rows.push_back({name_of(a), std::to_string(a.queue),
                        a.queue == 0 ? "" : std::to_string(a.age_ns),
                        with_one_decimal(a.rate),
                        with_one_decimal(100 * a.busy), std::string{a.state}});
  res.total = x.total;
  return res;
}

std::optional<ranking> ranking_of(std::string_view column) {
  if (column == "queue")
    return ranking::queue;
  if (column == "age")
    return ranking::age;
  if (column == "rate")
    return ranking::rate;
  if (column == "busy")
    return ranking::busy;
  return column == "actor" ? std::optional{ranking::name} : std::nullopt;
}

// -- sessions -----------------------------------------------------------------

/// Returns the value by which a session is ranked. A session is not an actor
/// and has no event queue, so `top` ranks it by the bytes in its outbox by
/// default.
std::size_t weight_of(const session& s, const request& x) {
  auto load = s.load();
  if (x.sort == "unanswered")
    return load.unanswered;
  if (x.sort == "unacked")
    return load.unacked;
  return x.sort.empty() && x.command == "ps" ? 0 : load.outbox_bytes;
}

table sessions_by(const node_parts& of, const request& x) {
  first_few<std::tuple<double, connection_id>, session_ptr> best{x.limit};
  table res;
  of.sessions->for_each([&](const session_ptr& s) {
    ++res.total;
    std::tuple rank{-static_cast<double>(weight_of(*s, x)), s->id()};
    if (best.wants(rank))
      best.add(rank, s);
  });
  res.columns = {{"session"},
                 {"user"},
                 {"device"},
                 {"address"},
                 {"queue", kind::bytes},
                 {"unacked", kind::number},
                 {"unanswered", kind::number}};
  for (auto& s : best.take()) {
    auto who = s->identity();
    auto load = s->load();
    res.rows.push_back(
      {"session:" + std::to_string(s->id()), who ? who->uid : "",
       who ? who->device_id : "", s->transport().remote_address,
       std::to_string(load.outbox_bytes), std::to_string(load.unacked),
       std::to_string(load.unanswered)});
  }
  return res;
}

// -- the commands -------------------------------------------------------------

table list_some(const node_parts& of, const request& x) {
  auto wanted = x.arguments.empty() ? std::string{} : x.arguments[0];
  if (wanted == "session")
    return sessions_by(of, x);
  std::vector<population> which;
  if (wanted.empty() || wanted == "user")
    which.push_back(population::user);
  if (wanted.empty() || wanted == "channel")
    which.push_back(population::channel);
  if (wanted.empty() || wanted == "pusher")
    which.push_back(population::pusher);
  if (which.empty())
    return ended(
      outcome::usage,
      "'" + wanted.substr(0, 40)
        + "' cannot be listed. Use user, channel, session or pusher.");
  auto otherwise = x.command == "ps" ? ranking::name : ranking::queue;
  auto by = x.sort.empty() ? otherwise : ranking_of(x.sort).value_or(otherwise);
  return actors_of(take_census(of, which, by, x.limit));
}

} // namespace

void add_top_commands(registry& to, const node_parts& of) {
  shell_command x;
  x.usage = "[user|channel|session|pusher]";
  x.arguments_max = 1;
  x.run = [of](const request& r, const reply_ptr<table>& answer) {
    answer->answer(list_some(of, r));
  };
  x.complete = [](std::string_view begin, std::size_t) {
    std::vector<std::string> res;
    for (auto kind : listed_kinds)
      if (kind.starts_with(begin))
        res.emplace_back(kind);
    return res;
  };
  x.name = "ps";
  x.sentence
    = "List the actors in memory with their queue and state, or the sessions";
  x.example = "ps channel --limit 50";
  to.add(x);
  x.name = "top";
  x.sentence = "List the busiest actors (--sort queue|age|rate|busy) or "
               "sessions (--sort queue|unacked|unanswered)";
  x.example = "top user --sort rate";
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
