#include "actors/chat/groups/inspection/social_facts.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/stored/chat_question.hpp"
#include "actors/inspection/stored/chat_states.hpp"
#include "actors/inspection/stored/social_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/policy/read_rule.hpp"

#include <utility>

namespace jindou::actors::inspection {

namespace {

/// Returns `--seq`, or else the last message of the user, or 0.
waiting<result<message_seq>> read_ticked_seq(shell_call& call,
                                             const chat_question& x) {
  if (x.seq != 0 || x.uid.empty())
    co_return x.seq;
  const history_range range{.channel = x.channel, .limit = 1, .own_of = x.uid};
  CO_TRY(found, co_await read_applied(call, range));
  co_return found.last_own_seq();
}

waiting<result<std::string_view>>
read_tick_obstacle(shell_call& call, const chat_question& x, bool too_large) {
  using namespace std::string_view_literals;
  if (too_large)
    co_return "too_many_members"sv;
  if (call.of.config->client_api.member_lists_on || has_two_ends(x.channel))
    co_return ""sv;
  CO_TRY(group, co_await read_member_facts(call, x.channel, ""));
  co_return group.user_group ? ""sv : "members_hidden"sv;
}

waiting<errc> add_receipt_rows(shell_call& call, table& to,
                               const std::vector<jindou::receipt>& all,
                               message_seq seq) {
  std::vector<std::string> uids;
  uids.reserve(all.size());
  for (const auto& x : all)
    uids.push_back(x.uid);
  CO_TRY(hidden, co_await read_hidden_marks(call, std::move(uids)));
  to.columns = {{"uid"},
                {"state"},
                {"delivered_seq", kind::number},
                {"read_seq", kind::number},
                {"hide_read_marks"}};
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto& x = all[i];
    const bool hides = hidden[i];
    to.rows.push_back({x.uid,
                       std::string{seq == 0 ? "" : tick_state(x, seq, hides)},
                       std::to_string(x.delivered_seq),
                       std::to_string(x.read_seq), yes_or_no(hides)});
  }
  co_return errc::none;
}

waiting<table> run_receipts(shell_call& call, const chat_question& x) {
  const auto& config = *call.of.config;
  const fetch_receipts query{
    x.channel, config.receipts.members_max, {}, is_since_join(config)};
  CO_TRY_READ(found, co_await call.read(query));
  CO_TRY_READ(seq, co_await read_ticked_seq(call, x));
  CO_TRY_READ(obstacle, co_await read_tick_obstacle(call, x, found.too_large));
  const auto has_not_sent = obstacle.empty() && !x.uid.empty() && seq == 0;
  auto res = table_of_chat(x, has_not_sent ? "no_message" : obstacle);
  res.facts.push_back({"seq", unless_zero(seq), kind::number});
  res.facts.push_back(
    {"members", std::to_string(found.member_count), kind::number});
  std::erase_if(found.receipts, [&x](auto& one) { return one.uid == x.uid; });
  const auto e = co_await add_receipt_rows(call, res, found.receipts, seq);
  if (e != errc::none)
    co_return failed_read(e);
  add_stale_fact(res, call.stale());
  co_return co_await with_names(call, std::move(res));
}

} // namespace

void add_receipts_command(registry& to, const node_parts& of) {
  auto x = chat_command(of, "receipts", run_receipts);
  x.sentence = "List the receipts of a chat, and explain the ticks of a user's "
               "last message";
  x.example = "receipts g1/2 u1";
  x.options = {{"seq", option::type::number, 1, UINT32_MAX,
                "Explain the ticks of this message"}};
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
