#include "tests/whole_cluster/ledger.hpp"

#include <algorithm>
#include <utility>

namespace jindou::whole {

namespace {

using wire::reason;

bool stands_in(const std::vector<row>& all, const row& x) {
  return x.seq >= 1 && x.seq <= all.size() && all[x.seq - 1] == x;
}

void check_replica(ledger& x, chat of, const std::vector<row>& rows) {
  x.require(rows == x.replicas[of].front(), "V2", "nodes differ in chat",
            static_cast<unsigned>(of));
  std::set<std::size_t> seen;
  row last;
  for (auto& one : rows) {
    x.require(one.seq == last.seq + 1 && one.id > last.id, "V2",
              "seq or id do not count on at message", one.message);
    x.require(seen.insert(one.message).second, "V4", "stored twice: message",
              one.message);
    auto& sent = x.messages.at(one.message);
    auto may = [](auto& a) { return a.accepted() || a.outcome_unknown(); };
    x.require(sent.to == of && !sent.no_persist
                && std::ranges::any_of(sent.attempts, may),
              "V6", "refused, yet stored: message", one.message);
    last = one;
  }
}

void check_acceptance(ledger& x, const message& sent, const attempt& a) {
  for (auto& rows : x.replicas[sent.to])
    x.require(stands_in(rows, a.as), "V1",
              "a node lacks the acknowledged message", a.as.message);
  for (auto& other : sent.attempts)
    x.require(!other.accepted() || other.as == a.as, "V4",
              "two answers differ for message", a.as.message);
  for (auto& read : x.reads)
    x.require(read.of != sent.to || read.begin < a.time.end
                || stands_in(read.rows, a.as),
              "V7", "a later read lacks message", a.as.message);
}

/// Checks the order of the messages in a chat. The SENDs of one session must
/// keep their order (rule V3), and a message sent after another one's SENDACK
/// must be stored after it (V5). Rule V3 skips retried messages, because any of
/// their attempts may have been the one that was stored.
void check_order(ledger& x, chat of) {
  std::map<const visit*, message_seq> last_of;
  std::multimap<message_seq, const message*> by_seq;
  for (auto& sent : x.messages) {
    auto a = std::ranges::find_if(sent.attempts, &attempt::accepted);
    if (sent.to != of || sent.no_persist || a == sent.attempts.end())
      continue;
    by_seq.emplace(a->as.seq, &sent);
    if (sent.attempts.size() == 1)
      x.require(std::exchange(last_of[a->over], a->as.seq) < a->as.seq, "V3",
                "overtakes in its session: message", a->as.message);
  }
  nanos latest_begin{};
  for (auto& [seq, sent] : by_seq) {
    x.require(sent->time().end > latest_begin, "V5",
              "one sent behind its SENDACK stands in front of seq", seq);
    latest_begin = std::max(latest_begin, sent->time().begin);
  }
}

void check_verdict(ledger& x, chat to, const attempt& a) {
  if (a.outcome_unknown() || a.reason == reason::rate_limit)
    return;
  auto muted = a.reason == reason::send_ban;
  auto right = a.accepted();
  if (a.over->uid == "dan")
    right
      = x.may_be(rule::muted, muted, a.time)
        && (muted || x.may_be(static_cast<rule>(to), !a.accepted(), a.time));
  x.require(right, "V11", "an old view has judged message", a.as.message);
}

void check_login(ledger& x, const visit& v) {
  if (v.connack == reason::unknown)
    return;
  auto tokens_in = [&](interval time) {
    return v.uid == "cat" ? x.values_of(rule::token, time) : std::set{0U};
  };
  auto tokens = tokens_in(v.login);
  x.require(v.connack == reason::success ? tokens.contains(v.token)
                                         : tokens != std::set{v.token},
            "V11", "an old token has judged connection", v.connection);
  x.require(!v.is_open() || tokens_in({never - 1ns}).contains(v.token), "V11",
            "outlives its token: connection", v.connection);
}

/// If `yes` is true, returns whether the user may have been a receiver of the
/// message. If `yes` is false, returns whether the user may have been excluded.
/// Both are possible while the member list is changing.
bool may_receive(const ledger& x, const visit& v, const message& sent,
                 bool yes) {
  if (sent.to == chat::club && v.uid == "dan")
    return x.may_be(rule::removed, !yes, sent.time());
  return yes == (sent.to != chat::talk || v.uid == "bob" || v.uid == "dan");
}

void check_pushes(ledger& x, visit& v, chat of) {
  auto& rows = x.replicas[of].front();
  std::set<std::size_t> got;
  message_seq last = 0;
  for (auto& one : v.received[of]) {
    auto& sent = x.messages.at(one.message);
    x.require(got.insert(one.message).second, "V7", "pushed twice: message",
              one.message);
    if (sent.no_persist)
      continue;
    x.require(stands_in(rows, one) && std::exchange(last, one.seq) < one.seq,
              "V7", "pushed out of its place: message", one.message);
    x.require(may_receive(x, v, sent, true), "V11",
              "pushed by an old list: message", one.message);
  }
  auto owed = false;
  for (auto& one : rows) {
    auto& sent = x.messages.at(one.message);
    owed = owed || got.contains(one.message) || sent.time().begin > v.login.end;
    auto own = std::ranges::count(sent.attempts, &v, &attempt::over) > 0;
    if (owed && !own && !got.contains(one.message)
        && (v.is_open() || one.seq < last))
      x.require(may_receive(x, v, sent, false), "V7",
                "a connection has missed message", one.message);
  }
}

void check_chat(ledger& x, chat of) {
  for (auto& rows : x.replicas[of])
    check_replica(x, of, rows);
  check_order(x, of);
  for (auto& v : x.visits)
    check_pushes(x, v, of);
}

} // namespace

void check_history(ledger& x) {
  for (auto of : all_chats)
    check_chat(x, of);
  for (auto& sent : x.messages)
    for (auto& a : sent.attempts) {
      check_verdict(x, sent.to, a);
      if (a.accepted() && !sent.no_persist)
        check_acceptance(x, sent, a);
    }
  for (auto& v : x.visits)
    check_login(x, v);
  for (auto& read : x.reads)
    for (auto& one : read.rows)
      x.require(stands_in(x.replicas[read.of].front(), one), "V7",
                "read, yet not kept: message", one.message);
}

} // namespace jindou::whole
