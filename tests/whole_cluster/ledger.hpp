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

/// The record of all requests and responses of the clients and the back end in
/// one run.
namespace jindou::whole {

/// The chats of a run. `team` and `club` are groups with all users as members.
/// `talk` is the one-to-one chat of bob and dan.
enum class chat : std::uint8_t { team, club, talk };
constexpr std::array all_chats{chat::team, chat::club, chat::talk};
channel_key key_of(chat x);

/// The access settings that the back end keeps changing during a run. Each has
/// a counter that a change increases by 1. The first four stop the user "dan"
/// from sending while their counter is odd. `denied`, `removed` and `blocked`
/// apply to the chats `team`, `club` and `talk` in this order, and `muted`, a
/// send ban, applies to all chats. The counter of `token` is the login token of
/// the user "cat".
enum class rule : std::uint8_t { denied, removed, blocked, muted, token };
constexpr std::size_t rule_count = 5;

/// The time from a request to its response.
struct interval {
  nanos begin{};
  nanos end = never;
};

/// A stored message, as a client or the back end saw it.
struct row {
  message_seq seq = 0;
  message_id id = 0;
  /// The message's index in `ledger::messages`. The payload is this number.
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
  /// The time when the socket was closed, and the time when the node had
  /// finished removing the session.
  nanos closed = never, forgotten = never;
  bool kicked = false;
  std::map<chat, std::vector<row>> received;

  bool is_open() const {
    return connack == wire::reason::success && closed == never;
  }
};

/// One SEND of a message, with its result.
struct attempt {
  const visit* over = nullptr;
  interval time;
  /// The reason code in the SENDACK, or `unknown` if no SENDACK has arrived.
  wire::reason reason = wire::reason::unknown;
  row as = {};

  bool accepted() const {
    return reason == wire::reason::success;
  }

  bool outcome_unknown() const {
    return reason == wire::reason::unknown
           || reason == wire::reason::system_error;
  }
};

struct message {
  chat to = chat::team;
  bool no_persist = false;
  std::deque<attempt> attempts = {};

  /// Returns the time from the first SEND to the first successful SENDACK.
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
    /// The time from the request to its response. For a failed change it never
    /// ends, because the change may still take effect at any time.
    interval time;
  };

  /// Returns all values that the access setting `x` may have had at some moment
  /// in `time`.
  std::set<unsigned> values_of(rule x, interval time) const;

  /// Returns true if the access setting `x` may have been switched on (had an
  /// odd value) at some moment in `time`. If `odd` is false, tests whether it
  /// may have been switched off.
  bool may_be(rule x, bool odd, interval time) const;

  /// Records a violation of the guarantee `label`, unless `holds` is true. Only
  /// the first violation of each guarantee is kept.
  void require(bool holds, const char* label, const char* what,
               std::uint64_t which);

  std::deque<message> messages;
  std::deque<visit> visits;
  std::map<rule, std::deque<write>> writes;
  std::vector<history_read> reads;
  /// The final history of each chat on each node.
  std::map<chat, std::vector<std::vector<row>>> replicas;
  std::map<std::string, std::string> violations;
};

/// Checks the recorded requests and responses after a run, for example for
/// lost, duplicated or reordered messages (V1 to V7 and V11 in README.md).
/// Records violations in `x`.
void check_history(ledger& x);

} // namespace jindou::whole
