#pragma once

#include "actors/basics/recording/traces.hpp"
#include "actors/node_api/call_work.hpp"
#include "actors/node_api/node_port.hpp"
#include "actors/node_api/pending_replies.hpp"
#include "actors/node_api/proposal_list.hpp"
#include "actors/node_api/typed_rows.hpp"
#include "actors/node_api/write_record.hpp"
#include "messages/basics/try.hpp"
#include "messages/limits.hpp"

#include <algorithm>
#include <bitset>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors {

/// What became of a message.
struct submit_outcome {
  errc verdict = errc::none;
  jindou::message_id message_id = 0;
  rejection_cause cause = rejection_cause::none;
  std::uint32_t wait_ms = 0;
  /// See `submit_item::veto_reason`.
  std::uint8_t veto_reason = 0;
  /// It is 0 unless the message is stored.
  message_seq seq = 0;
};

/// Returns the indexes of `groups` in lists of at most `most`. All indexes of a
/// list have the same group. Pure.
std::vector<std::vector<std::size_t>>
places_by_group(const std::vector<group_id>& groups, std::size_t most);

/// The node API: how everything outside the pools reads and changes stored
/// data. One object serves one piece of work, such as an HTTP request or a
/// shell command, on the thread of one loop.
///
/// A call waits only for the Raft groups that it reads or changes, so a group
/// without a leader fails no other calls. On a single node, no barrier waits.
///
/// Leave the member `answer` of a request empty.
/// Errors: every function returns `errc::unknown` if the deadline passes.
class node_call {
public:
  using clock = std::chrono::steady_clock;

  /// The first deadline of a wait is `timeout` from now. No write of the call
  /// enters a log after `writes_until`, which only `adds_only_messages`
  /// extends. A later write fails with `errc::unavailable` or `errc::unknown`.
  node_call(node_port& port, std::shared_ptr<loop_gate> loop,
            clock::duration timeout = limits::request_deadline,
            write_deadline writes_until = no_write_deadline);

  /// Begins another call on the same loop. Its reads also see the writes that
  /// were acknowledged since this call began.
  node_call next_call(write_deadline writes_until = no_write_deadline) const {
    node_call res{port_, loop_, timeout_, writes_until};
    res.writes = writes;
    return res;
  }

  // -- reading ----------------------------------------------------------------

  /// Catches up in the groups of `owner_of(query)`, and then asks. So the
  /// result has every write that any node had acknowledged when the call began.
  /// Errors: `errc::unavailable` if this node cannot catch up.
  template <class Query>
  waiting<result<answer_of<Query>>> read(Query query) {
    group_set groups;
    if (in_cluster() && !stale_)
      add_unpassed(groups, owner_of(query));
    return groups.none() ? read_local(std::move(query))
                         : read_after_barrier(groups, std::move(query));
  }

  /// Reads the row of a feature table that has this key, as `read` does.
  template <class Row>
  waiting<result<std::optional<Row>>> find(const auto&... key) {
    return first_row_of<Row>(
      read(fetch_rows{keyed::row_with<Row>(key...), fetch_rows::rows_max, {}}));
  }

  /// Reads the first `limit` rows of a range, which `keyed::rows_with` makes.
  template <class Row, std::size_t Fixed>
  waiting<result<std::vector<Row>>> list(keyed::range_of<Row, Fixed> range,
                                         std::size_t limit
                                         = fetch_rows::rows_max) {
    static_assert(Fixed >= keyed::description_of<Row>.owner_columns(),
                  "the range must name the owner");
    return all_rows_of<Row>(read(fetch_rows{std::move(range), limit, {}}));
  }

  /// Like `read`, for many queries at once and with one barrier.
  template <class Query>
  waiting<std::vector<result<answer_of<Query>>>>
  read_all(std::vector<Query> all) {
    using results = std::vector<result<answer_of<Query>>>;
    if (in_cluster() && !stale_) {
      group_set groups;
      for (const auto& x : all)
        add_unpassed(groups, owner_of(x));
      if (auto here = co_await pass_for_read(groups); !here)
        co_return results(all.size(), here.error());
    }
    results res;
    res.reserve(all.size());
    while (res.size() < all.size()) {
      // A busy node needs more than one timeout for a hundred rounds.
      if (!res.empty() && res.back())
        renew_deadline();
      const auto count = std::min(queries_at_once, all.size() - res.size());
      const auto replies = expect<answer_of<Query>>(count);
      for (std::size_t i = 0; i < count; ++i) {
        auto& query = all[res.size() + i];
        query.answer = replies.reply(i);
        send_query(port_, work, std::move(query));
      }
      auto some = co_await replies.all();
      for (auto& x : some)
        res.push_back(std::move(x));
    }
    co_return res;
  }

  /// Like `read_all`, for many small queries, such as one row each for many
  /// users. The applier gets one `fetch_each` for each Raft group.
  /// Shape: the result follows the order of `all`.
  template <class Query>
  waiting<result<std::vector<answer_of<Query>>>>
  read_each(std::vector<Query> all) {
    work.rows_read += all.size();
    std::vector<group_id> groups;
    groups.reserve(all.size());
    for (const auto& x : all)
      groups.push_back(group_of(owner_of(x)));
    const auto places = places_by_group(groups, fetch_each<Query>::queries_max);
    std::vector<fetch_each<Query>> parts(places.size());
    for (std::size_t n = 0; n < parts.size(); ++n) {
      parts[n].group = groups[places[n].front()];
      for (const auto i : places[n])
        parts[n].queries.push_back(std::move(all[i]));
    }
    auto found = co_await read_all(std::move(parts));
    std::vector<answer_of<Query>> res(groups.size());
    for (std::size_t n = 0; n < found.size(); ++n) {
      CO_TRY(found[n]);
      for (std::size_t k = 0; k < places[n].size(); ++k)
        res[places[n][k]] = std::move((*found[n])[k]);
    }
    co_return res;
  }

  /// Reads what this node has applied so far, without a barrier.
  template <class Query>
  waiting<result<answer_of<Query>>> read_local(Query query) {
    const auto replies = expect<answer_of<Query>>();
    query.answer = replies.reply();
    send_query(port_, work, std::move(query));
    return replies.one();
  }

  /// Waits until this node has applied every write to the groups of `owners`
  /// that any node had acknowledged when the call began. A call waits at most
  /// once for each group.
  /// Errors: `errc::unavailable`.
  waiting<result<void>> catch_up(const data_owners& owners);
  waiting<result<void>> catch_up(data_owner owner);

  /// Starts to catch up in all groups that have a read lease, without waiting.
  /// Call it before a read whose result names further groups. The later reads
  /// then need no round trip of their own.
  void catch_up_ahead();

  /// Lets reads wait at most `time` for a barrier. If one fails, this read and
  /// all later ones return local data, and `stale` is true. With a `time` of 0,
  /// no read asks for a barrier.
  void tolerate_lag(clock::duration time);

  bool stale() const {
    return stale_;
  }

  // -- writing ----------------------------------------------------------------

  /// Proposes `commands` as one step to the group of `owner`, and waits until
  /// this node has applied them. A single command can still have failed.
  waiting<result<applied_list>>
  propose(data_owner owner, const std::vector<command::any>& commands);

  /// Proposes one command, and returns its result.
  /// Errors: the error of the proposal, or else that of the command.
  waiting<result<command::applied>> apply(data_owner owner, command::any x);

  /// The same for a command that has an `owner_of`, such as `table_put`.
  template <class Command>
  waiting<result<command::applied>> apply(Command x) {
    const data_owner owner = owner_of(x);
    return apply(owner, std::move(x));
  }

  /// Submits the Raft proposals in `all` in limited batches (waves), one batch
  /// at a time. Each batch gets a new deadline.
  /// Errors: the error of the first failed command. Later batches are not
  /// submitted.
  waiting<result<applied_list>> propose_all(proposal_list all);

  write_deadline writes_until() const {
    return writes_until_;
  }

  /// Lets each wave of `submit_all` and `propose_all` that commits without a
  /// stall extend the write deadline. A late message undoes no other change.
  void adds_only_messages() {
    adds_only_messages_ = true;
  }

  /// Records that the call changes data of `owner` that actors cache.
  void note_change(data_owner owner);

  /// True if `wait_until_visible` has something to wait for.
  bool has_changes() const;

  /// Waits until the noted changes are visible on all nodes.
  /// Errors: `errc::unknown`.
  waiting<result<void>> wait_until_visible();

  // -- requests that keep their order in the queue of an actor ----------------

  /// Puts an event into the queue of its channel.
  template <class Event>
  waiting<result<answer_of<Event>>> ask_channel(Event event) {
    const auto replies = expect<answer_of<Event>>();
    event.answer = replies.reply();
    limit_write(event);
    port_.deliver_channel(std::make_shared<channel_delivery>(
      channel_batch{std::move(event)}, 1, failed_delivery_to(replies)));
    return replies.one();
  }

  /// Puts an event into the queue of a user.
  template <class Event>
  waiting<result<answer_of<Event>>> ask_user(std::string uid, Event event) {
    const auto replies = expect<answer_of<Event>>();
    event.answer = replies.reply();
    limit_write(event);
    writes.add(); // Closing a session has no deadline.
    user_batch batch;
    batch.uid = std::move(uid);
    batch.events.emplace_back(std::move(event));
    port_.deliver_user(std::make_shared<user_delivery>(
      std::move(batch), 1, failed_delivery_to(replies)));
    return replies.one();
  }

  /// Gives messages to their channels, all at once. A message that already has
  /// a verdict keeps it, and is only traced.
  /// Shape: one outcome per batch of one message; a channel that did not answer
  ///        shows as `verdict`.
  waiting<std::vector<submit_outcome>> submit_all(std::vector<submit_batch> all,
                                                  traces_ptr traces);

  // -- time -------------------------------------------------------------------

  /// Prepares to wait for `n` replies of any part of the node.
  template <class T>
  pending_replies<T> expect(std::size_t n = 1) const {
    return {loop_, deadline_, n};
  }

  /// As long as all goes well, each part of a long answer has the time of a
  /// whole request.
  void renew_deadline() {
    deadline_ = loop_->now() + timeout_;
  }

  void extend_deadline(clock::duration time) {
    deadline_ += time;
  }

  /// Waits for `time`, and then renews the deadline.
  waiting<void> pause(clock::duration time);

  // -- the Raft groups --------------------------------------------------------

  /// True if the node is a member of a cluster.
  bool in_cluster() const {
    return static_cast<bool>(port_.slots().barrier);
  }

  /// See `cache_validity::is_upgraded`.
  bool is_upgraded() const {
    return port_.slots().is_upgraded();
  }

  group_id group_of(data_owner owner) const {
    return port_.slots().group_of_owner(owner);
  }

  /// False if a barrier for `owner` would probably wait for an election.
  bool has_read_lease(data_owner owner) const;

  /// Returns one owner for each group that stores users and channels.
  data_owners data_groups() const;

  /// The functions of this class count queries and proposals. Add the rows of
  /// a query that can return many.
  call_work work;

  /// The writes of this call and of those from `next_call`. Add a write that
  /// does not use the functions of this class.
  write_record writes;

  /// `read_all` sends so many queries, and then waits for their results. The
  /// work of others must wait for those that are in the applier's queue.
  std::size_t queries_at_once = SIZE_MAX;

private:
  using group_set = std::bitset<limits::slots + 1>;
  struct barrier_state;

  template <class Query>
  waiting<result<answer_of<Query>>> read_after_barrier(group_set groups,
                                                       Query query) {
    CO_TRY(co_await pass_for_read(groups));
    co_return co_await read_local(std::move(query));
  }

  template <class Event>
  void limit_write(Event& x) {
    if constexpr (requires { x.deadline; }) {
      x.deadline = writes_until_;
      writes.add();
    }
  }

  void add_unpassed(group_set& to, data_owner owner);
  void add_unpassed(group_set& to, const data_owners& owners);
  waiting<result<void>> pass_for_read(group_set groups);
  waiting<result<void>> pass_barrier(group_set groups, bool until_visible,
                                     clock::duration time);

  node_port& port_;
  std::shared_ptr<loop_gate> loop_;
  clock::duration timeout_;
  clock::time_point deadline_;
  write_deadline writes_until_;
  bool adds_only_messages_ = false;
  /// The argument of `tolerate_lag`.
  std::optional<clock::duration> lag_max_;
  bool stale_ = false;
  /// Null on a single node, and until the call uses a group.
  std::shared_ptr<barrier_state> barriers_;
};

/// Returns `call.data_groups()` and `data_owner::cluster`.
data_owners all_groups(const node_call& call);

/// Returns the error of the proposal itself or, if there is none, the error of
/// its first failed command.
result<void> first_error(const result<applied_list>& done);

} // namespace jindou::actors
