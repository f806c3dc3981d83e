// The commands `health`, `node` and `alerts`, which show the overall state of
// the node.

#include "actors/inspection/alerts/advice.hpp"
#include "actors/inspection/commands/pool_commands.hpp"
#include "actors/inspection/figures.hpp"

#include <fstream>
#include <unistd.h>

namespace jindou::actors::inspection {

namespace {

fact uptime_of(const node_parts& of) {
  return {"uptime", digits(std::chrono::steady_clock::now() - of.started),
          kind::duration};
}

/// Returns the resident memory (RSS) of the process, or 0 if it cannot be read.
std::uint64_t resident_bytes() {
  std::ifstream in{"/proc/self/statm"};
  std::uint64_t all = 0;
  std::uint64_t resident = 0;
  in >> all >> resident;
  return resident * static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
}

void add_alerts(table& to, const std::vector<alert>& from) {
  to.columns = {{"since", kind::time}, {"alert"}, {"what"}, {"why"}};
  for (auto& x : from)
    to.rows.push_back(
      {std::to_string(x.since_ms), std::string{x.rule}, x.what, x.text});
  group_alerts(to);
}

table health_of(const node_parts& of) {
  table res;
  auto why = of.not_ready();
  auto alerts = of.watching->last()->alerts;
  auto state = !why.empty()      ? "not ready: " + why
               : !alerts.empty() ? std::string{"ready, with alerts"}
                                 : std::string{"ready"};
  res.end = why.empty() ? outcome::ok : outcome::unhealthy;
  res.facts = {{"state", std::move(state)}, uptime_of(of)};
  if (!alerts.empty())
    add_alerts(res, alerts);
  return res;
}

table alerts_of(const node_parts& of) {
  table res;
  add_alerts(res, of.watching->last()->alerts);
  if (res.rows.empty())
    res.notes.emplace_back("no alerts");
  else
    res.end = outcome::unhealthy;
  return res;
}

void add_traffic(table& to, const tally& moment) {
  auto rate = [&](const char* name, counter x, kind is) {
    to.facts.push_back(
      {name, with_one_decimal(moment.per_second(moment.of(x))), is});
  };
  rate("messages_in", counter::sends, kind::number);
  rate("messages_out", counter::recvs, kind::number);
  rate("received", counter::bytes_in, kind::bytes);
  rate("sent", counter::bytes_out, kind::bytes);
}

table facts_of(const node_parts& of) {
  table res;
  auto number = [](auto x) { return std::to_string(x); };
  res.facts = {
    {"node", number(of.node), kind::number},
    {"version", of.version},
    {"process", number(::getpid()), kind::number},
    uptime_of(of),
    {"memory", number(resident_bytes()), kind::bytes},
    {"sessions", number(of.sessions->session_count()), kind::number},
    {"users", number(of.sessions->user_count()), kind::number},
    {"stored", number(of.stats->value(counter::messages_stored)), kind::number},
    {"disk_free", number(of.store().free_bytes), kind::bytes}};
  if (auto age = of.store().backup_age_s; age >= 0)
    res.facts.push_back(
      {"backup_age", digits(std::chrono::seconds{age}), kind::duration});
  add_traffic(res, of.watching->last()->moment);
  res.notes.emplace_back(
    "messages_in, messages_out, received and sent are rates per second. stored "
    "counts the messages since the node started.");
  return res;
}

void add_simple(registry& to, const node_parts& of, shell_command x,
                table (*make)(const node_parts&)) {
  x.run = [of, make](const request&, const reply_ptr<table>& answer) {
    answer->answer(make(of));
  };
  to.add(std::move(x));
}

} // namespace

void add_health_commands(registry& to, const node_parts& of) {
  shell_command x;
  x.name = x.example = "health";
  x.sentence = "Show whether the node is ready, and its active alerts";
  add_simple(to, of, x, health_of);
  x.name = x.example = "alerts";
  x.sentence = "List the active alerts and when each began";
  add_simple(to, of, x, alerts_of);
  x.name = x.example = "node";
  x.sentence = "Show the node's version, uptime, memory, sessions and traffic";
  add_simple(to, of, std::move(x), facts_of);
}

} // namespace jindou::actors::inspection
