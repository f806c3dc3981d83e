#include "actors/inspection/commands/node_commands.hpp"
#include "actors/inspection/port/merged_actor.hpp"
#include "actors/inspection/port/survey.hpp"
#include "actors/sessions/presence/kick_rules.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// Returns the sessions that `text` names. Returns nullopt if `text` is neither
/// `user:ID` nor `session:NUMBER`.
std::optional<std::vector<session_ptr>> sessions_of(const session_table& all,
                                                    std::string_view text) {
  std::vector<session_ptr> res;
  auto named = [&](std::string_view word) {
    auto yes = text.starts_with(word) && text.size() > word.size();
    if (yes)
      text.remove_prefix(word.size());
    return yes;
  };
  if (named("user:")) {
    all.append_sessions(text, res);
    return res;
  }
  const auto id
    = named("session:") ? parse_number<connection_id>(text) : std::nullopt;
  if (!id)
    return std::nullopt;
  all.for_each([&](const session_ptr& x) {
    if (x->id() == id)
      res.push_back(x);
  });
  return res;
}

table kick_here(const std::vector<session_ptr>& found,
                const std::string& whom) {
  if (found.empty())
    return ended(outcome::failed, whom + " is not connected to this node");
  table res;
  res.columns = {{"session"}, {"user"}, {"device"}, {"address"}};
  for (auto& x : found) {
    auto who = x->identity();
    res.rows.push_back({std::to_string(x->id()), who ? who->uid : "",
                        who ? who->device_id : "",
                        x->transport().remote_address});
    x->close(wire::reason::connect_kick, "", kick_linger);
  }
  res.notes.emplace_back(
    "These sessions are being closed. The clients can log in again.");
  return res;
}

/// Closes the sessions through the presence service, as the HTTP API does. The
/// other nodes need no secret for that. `found` is the result for the operator.
void close_everywhere(const online_users& online, const std::string& whom,
                      const table& found, bool wait,
                      const reply_ptr<table>& answer) {
  kick_request x{.uid = whom.substr(whom.find(':') + 1), .linger = kick_linger};
  if (whom.starts_with("session:")) {
    if (found.rows.empty())
      return answer->answer(found);
    x.connection = parse_number<connection_id>(x.uid).value_or(0);
    x.uid = found.rows[0][2];
  }
  online.kick(std::move(x), make_reply<void>([=](const result<void>&) {
                if (wait)
                  answer->answer(found);
              }));
  if (!wait)
    answer->answer(found);
}

/// Asks the members for the details of the sessions, and then closes them.
void kick_in_cluster(const node_parts& of, const request& asked,
                     const reply_ptr<table>& answer) {
  auto& whom = asked.arguments[0];
  auto nodes = whom.starts_with("user:")
                 ? current_members(of)
                 : std::vector{node_of_session(of, whom)};
  auto line
    = "show " + quoted_word(whom) + " --limit " + std::to_string(rows_max);
  survey(of, asked.later, same_line(nodes, line),
         [online = of.online, whom, answer](const auto& all) {
           // Do not wait for a silent node a second time.
           auto wait = std::ranges::none_of(all, &node_answer::silent);
           close_everywhere(online, whom, kicked_sessions(all, whom), wait,
                            answer);
         });
}

void answer_kick(const node_parts& of, const request& asked,
                 const reply_ptr<table>& answer) {
  auto& whom = asked.arguments[0];
  auto found = sessions_of(*of.sessions, whom);
  if (!found)
    return answer->answer(
      ended(outcome::usage, "expected user:ID or session:NUMBER, but got '"
                              + whom.substr(0, 60) + "'"));
  if (of.relay)
    return kick_in_cluster(of, asked, answer);
  answer->answer(kick_here(*found, whom));
}

} // namespace

void add_kick_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "kick";
  x.needs = role::operate;
  x.usage = "user:ID|session:NUMBER";
  x.sentence = "Close all sessions of a user, or one session";
  x.example = "kick user:alice";
  x.arguments_min = 1;
  x.arguments_max = 1;
  x.run = [of](const request& r, const reply_ptr<table>& answer) {
    answer_kick(of, r, answer);
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
