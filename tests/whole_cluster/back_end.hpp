#pragma once

#include "tests/whole_cluster/ledger.hpp"
#include "tests/whole_cluster/member.hpp"

#include <functional>

namespace jindou::whole {

/// Asks of a node what HTTP calls ask, with the same barriers around them.
class back_end {
public:
  back_end(timeline& time, ledger& book);

  /// Makes users and groups. False: that failed.
  bool set_up(member& at);

  /// Gives a rule its next value; calls `in_force` where HTTP answers 200.
  void change(member& at, rule which, const std::function<void()>& in_force);

  /// Reads a whole history into the ledger, if the node can tell it.
  void read(member& at, chat of);

  /// The same of what it holds in the end, and waits. False: no answer.
  bool read_replica(member& at, chat of);

private:
  timeline& time_;
  ledger& book_;
};

} // namespace jindou::whole
