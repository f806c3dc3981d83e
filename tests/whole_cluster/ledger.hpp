#pragma once

#include "messages/basics/ids.hpp"
#include "messages/wire/reason.hpp"
#include "tests/whole_cluster/timeline.hpp"

#include <array>
#include <cstddef>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

/// All that clients and the back end have done and seen in one run.
namespace jindou::whole {

/// Two groups of everybody, and the talk of bob and dan.
enum class chat : std::uint8_t { team, club, talk };
constexpr std::array all_chats{chat::team, chat::club, chat::talk};
channel_key key_of(chat x);

/// What the back end keeps changing; each value is the next number. The first
/// four hold dan back while theirs is odd, three of them in the `chat` of the
/// same place. The last is the token of cat.
enum class rule : std::uint8_t { denied, removed, blocked, muted, token };
constexpr std::size_t rule_count = 5;

/// From a request to its answer.
struct interval {
  nanos begin{};
  nanos end = never;
};

/// A stored message as somebody was shown it.
struct row {
  message_seq seq = 0;
  message_id id = 0;
  /// Its place in `ledger::messages`, which is its payload.
  std::size_t message = 0;

  bool operator==(const row&) const = default;
};

struct visit {
  std::string uid;
  node_id node = 0;
  connection_id connection = 0;
  bool master = false;
  unsigned token = 0;
  interval login;
  wire::reason connack = wire::reason::unknown;
  /// When the socket was closed, and when the node had nothing of it any more.
  nanos closed = never, forgotten = never;
  bool kicked = false;
  std::map<chat, std::vector<row>> received;

  bool is_open() const {
    return connack == wire::reason::success && closed == never;
  }
};

/// One SEND.
struct attempt {
  const visit* over = nullptr;
  interval time;
  /// `unknown`: no answer.
  wire::reason reason = wire::reason::unknown;
  row as = {};

  bool accepted() const {
    return reason == wire::reason::success;
  }

  bool in_doubt() const {
    return reason == wire::reason::unknown
           || reason == wire::reason::system_error;
  }
};

struct message {
  chat to = chat::team;
  bool no_persist = false;
  std::deque<attempt> attempts = {};

  /// From the first SEND to the first acceptance.
  interval time() const;
};

struct history_read {
  chat of = chat::team;
  nanos begin{};
  std::vector<row> rows = {};
};

struct ledger {
  struct write {
    unsigned value = 0;
    /// One that has failed never ends: it may come about at any time.
    interval time;
  };

  /// The values that a rule may have had at some moment of `time`.
  std::set<unsigned> values_of(rule x, interval time) const;

  /// Whether it may have been odd then, or even.
  bool may_be(rule x, bool odd, interval time) const;

  /// Keeps the first violation of each promise.
  void require(bool holds, const char* label, const char* what,
               std::uint64_t which);

  std::deque<message> messages;
  std::deque<visit> visits;
  std::map<rule, std::deque<write>> writes;
  std::vector<history_read> reads;
  /// What each node holds in the end.
  std::map<chat, std::vector<std::vector<row>>> replicas;
  std::map<std::string, std::string> violations;
};

/// Notes what a finished run shows against V1 to V7 and V11.
void check_history(ledger& x);

} // namespace jindou::whole
