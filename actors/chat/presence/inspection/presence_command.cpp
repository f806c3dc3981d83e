#include "actors/chat/groups/inspection/social_facts.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/presence/service/presence_store.hpp"
#include "actors/inspection/stored/chat_question.hpp"
#include "actors/inspection/stored/chat_states.hpp"
#include "actors/inspection/stored/social_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/policy/read_rule.hpp"

#include <utility>

namespace jindou::actors::inspection {

namespace {

/// `flags` are the `command::channel_flags` of the watcher.
std::string_view watch_obstacle(const option_values& x, std::uint32_t flags) {
  if (x.client_api.addr.empty())
    return "client_api_off";
  if (x.auth.strict_payloads
      && x.auth.client_commands.find("watchPresence") == std::string::npos)
    return "watch_forbidden";
  return (flags & command::channel_flags::send_ban) != 0 ? "send_banned" : "";
}

/// Returns the users whose states are asked for, as a page of members.
waiting<result<browsed>> read_watched(shell_call& call, browse query) {
  browsed res;
  const auto& key = query.key;
  if (const auto i = call.asked.options.find("peer");
      i != call.asked.options.end()) {
    res.members.emplace_back().uid = i->second;
    co_return res;
  }
  if (const auto ends = split_channel_id(key.id); ends && has_two_ends(key)) {
    res.members.emplace_back().uid = ends->first;
    res.members.emplace_back().uid = ends->second;
    co_return res;
  }
  co_return co_await call.read(query);
}

waiting<errc> add_presence_rows(shell_call& call, table& to,
                                const chat_question& x, const browsed& page) {
  std::vector<presence_question> questions;
  for (const auto& one : page.members)
    if (one.uid != x.uid)
      questions.push_back({one.uid, x.uid, x.channel, true});
  const auto facts = co_await watching::read_presence_facts(call, questions);
  to.columns = {
    {"uid"}, {"state"}, {"sessions", kind::number}, {"last_seen", kind::time}};
  for (std::size_t i = 0; i < facts.size(); ++i) {
    if (facts[i].error != errc::none)
      co_return facts[i].error;
    const auto sessions = call.of.online.devices(questions[i].uid).size();
    to.rows.push_back(
      {questions[i].uid, std::string{watch_state(facts[i], sessions > 0)},
       std::to_string(sessions),
       unless_zero(static_cast<std::uint64_t>(facts[i].offline_s) * 1'000)});
  }
  co_return errc::none;
}

waiting<table> run_presence(shell_call& call, const chat_question& x) {
  browse query{browse::subject::members, x.channel};
  if (auto fault = read_page_options(call.asked, query))
    co_return *std::move(fault);
  CO_TRY_READ(page, co_await read_watched(call, query));
  const channel_key record{channel_type::person, x.uid};
  CO_TRY_READ(watcher, co_await read_member_facts(call, record, ""));
  auto res = table_of_chat(x, watch_obstacle(*call.of.config, watcher.flags));
  const auto e = co_await add_presence_rows(call, res, x, page);
  if (e != errc::none)
    co_return failed_read(e);
  const auto& next = page.next;
  add_next_fact(res, next ? cursor_text(*next) : "");
  res = with_read_facts(std::move(res), page, call.stale());
  co_return co_await with_names(call, std::move(res));
}

} // namespace

void add_presence_command(registry& to, const node_parts& of) {
  auto x = chat_command(of, "presence", run_presence);
  x.usage = "ID/TYPE UID";
  x.arguments_min = 2;
  x.sentence = "Explain which members of a chat a user can see online";
  x.example = "presence g1/2 u1";
  x.options = {{"peer", option::type::text, 1, limits::name_bytes_max,
                "Only the member with this uid"},
               after_option};
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
