#pragma once

#include "messages/peers/member_request.hpp"
#include "tests/simulation/nodes/environment.hpp"
#include "tests/simulation/nodes/machine.hpp"
#include "tests/simulation/nodes/nemesis.hpp"

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>

namespace jindou::sim::nodes {

/// Carries out the tasks of a plan, as an operator would with the shell. A task
/// starts when the previous one has finished, and it never takes away more than
/// one of at least three members.
class administrator {
public:
  administrator(environment& env, std::deque<machine>& machines,
                nemesis& failures);
  administrator(const administrator&) = delete;

  /// Prepares the stores for the plan, and schedules the first task.
  /// Shape: all machines exist, and none has started.
  void begin();

  bool done() const {
    return steps_.empty() && next_ == env_.time.plan.tasks.size();
  }

  /// True if the node has applied the newest list and memberships, and sees all
  /// listed members as voters at the newest feature level.
  bool is_settled(machine& x) const;

private:
  /// A step is repeated until it returns true.
  using step = std::function<bool()>;

  /// The state of the one request that can be open at a time.
  enum class answer : std::uint8_t { pending, rejected, maybe_accepted };

  void act();
  void start(task what);
  void replace(machine& x);
  void cancel_replace(machine& x);
  void add(bool cancels);
  void remove(machine& x, bool cancels);
  void rebuild(machine& x);
  void upgrade();
  void finalize(machine& x);
  void cancel(machine& x);

  void then(const std::function<void()>& action);
  void then_wait(millis most);
  void then_ask(const member_request& what, const step& reached);
  void then_settle();
  void ask(const member_request& what);
  void admit(const machine& x);
  void reconcile();
  const listed_member* entry_of(const machine& x) const;

  environment& env_;
  std::deque<machine>& machines_;
  nemesis& failures_;
  timeline::timer act_;
  std::deque<step> steps_;
  std::size_t next_ = 0;
  // It is shared with the reply, which a machine can hold beyond this object.
  std::shared_ptr<answer> answer_ = std::make_shared<answer>(answer::rejected);
};

} // namespace jindou::sim::nodes
