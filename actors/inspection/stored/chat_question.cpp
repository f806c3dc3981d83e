#include "actors/inspection/stored/chat_question.hpp"

#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/raft/feature_level.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::inspection {

namespace {

waiting<errc> add_reader_range(shell_call& call, chat_question& to) {
  const fetch_reader_ranges query{
    to.uid, {to.channel}, is_since_join(*call.of.config), {}};
  CO_TRY(found, co_await call.read(query));
  const auto& x = found.front();
  to.may_read = x.access == errc::none;
  to.hidden_to = std::max(x.deleted_at, x.joined_after);
  co_return x.access == errc::not_subscribed ? errc::none : x.access;
}

waiting<table> run_chat_task(chat_task task, shell_call& call) {
  const auto& words = call.asked.arguments;
  const std::string uid{words.size() > 1 ? read_uid(words[1]) : ""};
  if (words.size() > 1 && uid.empty())
    co_return ended(outcome::usage, "the uid must not be empty");
  const auto channel = uid.empty() ? read_channel_name(words[0])
                                   : read_channel_name(words[0], uid);
  if (!channel)
    co_return ended(outcome::usage, channel.error());
  chat_question x{*channel, uid,
                  static_cast<message_seq>(call.asked.number("seq", 0))};
  if (!uid.empty())
    if (const auto e = co_await add_reader_range(call, x); e != errc::none)
      co_return failed_read(e);
  co_return co_await task(call, x);
}

} // namespace

shell_command chat_command(const node_parts& of, std::string_view name,
                           chat_task task) {
  shell_command res;
  res.name = name;
  res.usage = "ID/TYPE [UID]";
  res.arguments_min = 1;
  res.arguments_max = 2;
  res.limit = browsed_rows_usual;
  res.run = as_call(of, std::bind_front(run_chat_task, task));
  return res;
}

table table_of_chat(const chat_question& x, std::string_view obstacle) {
  table res;
  res.facts = {{"channel", spell(x.channel)},
               {"uid", x.uid},
               {"obstacle", std::string{x.may_read ? obstacle : "not_member"}}};
  return res;
}

} // namespace jindou::actors::inspection
