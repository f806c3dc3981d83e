#pragma once

#include "actors/chat/marks/service/mark_batches.hpp"
#include "actors/node_api/node_call.hpp"

#include <chrono>
#include <map>
#include <memory>

namespace jindou::actors {

using marks_by_group = std::map<group_id, command::marks_put>;

/// Proposes the marks of all calls of one event loop, in the rounds of
/// `mark_batches`. Only the thread of that loop uses it.
class mark_queue : public std::enable_shared_from_this<mark_queue> {
public:
  /// `call` is any call of the loop `gate`.
  mark_queue(const node_call& call, std::shared_ptr<loop_gate> gate,
             mark_pace pace);

  /// Says whether marks with the write deadline `until` may be added now.
  /// Errors: `errc::busy` if too many marks wait, or `errc::unavailable`.
  result<void> admit(write_deadline until) const;

  /// Calls `done` on the loop when this node has applied the marks, or at once
  /// if there are none. A Raft group that is down fails only the calls that
  /// have marks for it.
  /// Errors: that of a proposal. The marks of other groups may have been
  /// applied then.
  void add(marks_by_group all, write_deadline until,
           mark_batches::callback done);

  /// Runs `admit` and `add` for a call, and waits for the outcome.
  waiting<result<void>> store(node_call& call, marks_by_group all);

  void change_pace(mark_pace x) {
    batches_.change_pace(x);
  }

private:
  void run_round();

  node_call origin_;
  std::shared_ptr<loop_gate> gate_;
  mark_batches batches_;
  bool pauses_ = false;
};

} // namespace jindou::actors
