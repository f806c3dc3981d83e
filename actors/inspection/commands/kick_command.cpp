#include "actors/inspection/commands/node_commands.hpp"

#include <charconv>
#include <optional>

namespace jindou::actors::inspection {

namespace {

using namespace std::chrono_literals;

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
  connection_id id = 0;
  if (!named("session:")
      || std::from_chars(text.data(), text.data() + text.size(), id).ptr
           != text.data() + text.size())
    return std::nullopt;
  all.for_each([&](const session_ptr& x) {
    if (x->id() == id)
      res.push_back(x);
  });
  return res;
}

table kick(const session_table& all, const std::string& whom) {
  auto found = sessions_of(all, whom);
  if (!found)
    return ended(outcome::usage, "expected user:ID or session:NUMBER, but got '"
                                   + whom.substr(0, 60) + "'");
  if (found->empty())
    return ended(outcome::failed, whom + " is not connected to this node");
  table res;
  res.columns = {{"session"}, {"user"}, {"device"}, {"address"}};
  for (auto& x : *found) {
    auto who = x->identity();
    res.rows.push_back({std::to_string(x->id()), who ? who->uid : "",
                        who ? who->device_id : "",
                        x->transport().remote_address});
    x->close(wire::reason::connect_kick, "", 2s);
  }
  res.notes.emplace_back(
    "These sessions are being closed. The clients can log in again.");
  return res;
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
    answer->answer(kick(*of.sessions, r.arguments[0]));
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
