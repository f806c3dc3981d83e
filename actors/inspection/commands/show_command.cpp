// The `show` command. It shows the details of one user, channel, session or
// internal actor.

#include "actors/basics/steady_ms.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/census/census.hpp"
#include "actors/inspection/commands/pool_commands.hpp"
#include "actors/inspection/figures.hpp"
#include "actors/inspection/shell_call.hpp"
#include "messages/basics/hash.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::inspection {

namespace {

constexpr std::string_view session_word = "session:";

/// Adds the status text of an actor to the response, as name-value pairs. Each
/// line of the text has the form "name value".
void add_status(table& to, const result<std::string>& status) {
  if (!status)
    return to.notes.emplace_back(
             "The actor did not respond, so its internal status is missing. "
             "The values above do not depend on its response."),
           void();
  std::string_view left = *status;
  while (!left.empty()) {
    auto line = left.substr(0, left.find('\n'));
    left.remove_prefix(std::min(left.size(), line.size() + 1));
    auto blank = line.find(' ');
    if (blank == line.npos)
      continue;
    auto value = line.substr(blank + 1);
    auto digits = value.find_first_not_of("0123456789") == value.npos;
    to.facts.push_back({std::string{line.substr(0, blank)}, std::string{value},
                        digits ? kind::number : kind::text});
  }
}

/// Adds the state and load of an actor to the response, as name-value pairs.
/// `lease` holds the actor's queue counters, and is null if the actor is not in
/// memory.
void add_lease(table& to, population kind_of, const lease* lease) {
  if (lease == nullptr) {
    to.facts.push_back({"state", "not in memory"});
    return;
  }
  auto x = look_at(kind_of, {}, *lease, steady_ns());
  to.facts.push_back({"state", std::string{x.state}});
  to.facts.push_back({"queue", std::to_string(x.queue), kind::number});
  if (x.queue > 0)
    to.facts.push_back({"age", std::to_string(x.age_ns), kind::duration});
  to.facts.push_back({"rate", with_one_decimal(x.rate), kind::number});
  to.facts.push_back({"busy", with_one_decimal(100 * x.busy), kind::percent});
}

void add_sessions(table& to, const std::vector<session_ptr>& all) {
  to.columns = {{"session"},
                {"device"},
                {"flag", kind::number},
                {"protocol"},
                {"address"},
                {"outbox", kind::bytes},
                {"unacked", kind::number},
                {"unanswered", kind::number}};
  for (auto& s : all) {
    auto who = s->identity();
    if (!who)
      continue;
    auto load = s->load();
    to.rows.push_back(
      {session_word.data() + std::to_string(s->id()), who->device_id,
       std::to_string(who->device_flag),
       who->json_rpc ? "json-rpc" : "v" + std::to_string(who->version),
       s->transport().remote_address, std::to_string(load.outbox_bytes),
       std::to_string(load.unacked), std::to_string(load.unanswered)});
  }
}

void show_user(const node_parts& of, const std::string& uid,
               const reply_ptr<table>& answer) {
  table res;
  auto actor = of.users->find(uid);
  std::vector<session_ptr> sessions;
  of.sessions->append_sessions(uid, sessions);
  res.facts.push_back({"user", uid});
  add_lease(res, population::user, actor.lease.get());
  add_sessions(res, sessions);
  if (!actor.lease)
    return answer->answer(std::move(res));
  of.ask_status(actor.handle, make_reply<std::string>(
                                [res, answer](const result<std::string>& x) {
                                  auto all = res;
                                  add_status(all, x);
                                  answer->answer(std::move(all));
                                }));
}

waiting<table> show_channel(const channel_key& key, shell_call& call) {
  table res;
  auto actor = call.of.channels->find(directory_key(key));
  auto slot = slot_of(hash_of_channel(key.type, key.id));
  auto group = call.group_of(data_owner::channel(key));
  res.facts = {{"channel", spell(key)},
               {"slot", std::to_string(slot), kind::number},
               {"group", std::to_string(group), kind::number}};
  add_lease(res, population::channel, actor.lease.get());
  if (actor.lease) {
    const auto status = call.expect<std::string>();
    call.of.ask_status(actor.handle, status.reply());
    add_status(res, co_await status.one());
  }
  // The last sequence number comes from the applied state, so the channel actor
  // need not be in memory.
  const fetch_channel query{key, {}, false};
  if (const auto x = co_await call.read_local(query))
    res.facts.push_back(
      {"last_seq", std::to_string(x->last_seq), kind::number});
  co_return res;
}

table show_session(const node_parts& of, std::string_view number) {
  const auto id = parse_number<connection_id>(number);
  if (!id)
    return ended(outcome::usage, "invalid session name. Use session:NUMBER.");
  std::vector<session_ptr> found;
  of.sessions->for_each([&](const session_ptr& x) {
    if (x->id() == id)
      found.push_back(x);
  });
  if (found.empty())
    return ended(outcome::failed, "no such session is logged in");
  table res;
  if (auto who = found[0]->identity())
    res.facts = {{"user", who->uid}};
  add_sessions(res, found);
  return res;
}

/// Shows an internal actor such as `log-writer`. Returns false if no internal
/// actor has this name.
bool show_other(const node_parts& of, const std::string& name,
                const reply_ptr<table>& answer) {
  auto same = [&](auto& x) { return x.first == name; };
  auto i = std::find_if(of.others.begin(), of.others.end(), same);
  if (i == of.others.end())
    return false;
  of.ask_status(i->second, make_reply<std::string>(
                             [name, answer](const result<std::string>& x) {
                               table res;
                               res.facts.push_back({"actor", name});
                               add_status(res, x);
                               answer->answer(std::move(res));
                             }));
  return true;
}

void show_any(const node_parts& of, const request& asked,
              const reply_ptr<table>& answer) {
  const auto& name = asked.arguments[0];
  if (name.starts_with(session_word))
    return answer->answer(
      show_session(of, std::string_view{name}.substr(session_word.size())));
  if (show_other(of, name, answer))
    return;
  auto which = read_actor_name(name);
  if (!which)
    return answer->answer(ended(outcome::usage, which.error()));
  if (auto* user = std::get_if<user_name>(&*which))
    return show_user(of, user->uid, answer);
  start_call(of, asked,
             std::bind_front(show_channel, std::get<channel_key>(*which)),
             answer);
}

} // namespace

void add_show_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "show";
  x.usage = "user:ID|channel:ID/TYPE|session:NUMBER|ACTOR";
  x.sentence = "Show a user, channel, session or internal actor (pusher:N, "
               "raft-host, log-writer, applier, applier-N, reader:N)";
  x.example = "show channel:g1/2";
  x.arguments_min = x.arguments_max = 1;
  x.run = [of](const request& r, const reply_ptr<table>& answer) {
    show_any(of, r, answer);
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
