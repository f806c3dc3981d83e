#pragma once

#include "cluster/given_ids.hpp"
#include "messages/raft/raft_snapshot.hpp"
#include "tests/simulation/nodes/timeline.hpp"
#include "tests/simulation/report.hpp"

#include <algorithm>
#include <cstdint>
#include <cstdlib>

namespace jindou::sim::nodes {

/// Checks that the wrong clocks of a minority affect neither the times in
/// messages nor retention. The modelled policy keeps messages for 30 minutes,
/// which is longer than any run.
class age_checker {
public:
  /// What a correct clock shows at the virtual time 0.
  static constexpr std::uint64_t start_ms = 1'800'000'000'000;

  explicit age_checker(const timeline& time) : time_(time) {
    // nop
  }

  void applied(byte_span rec) {
    const auto id = cluster::given_id(rec);
    if (id == 0)
      return;
    const auto stamp = record::peek(rec).time;
    oldest_ = std::min(oldest_, stamp);
    require(is_recent(static_cast<std::int64_t>(stamp))
              && is_recent(id_generator::milliseconds_of(id)),
            "V15: a message has the right time in its timestamp and its id");
  }

  /// Applies the policy with the time that retention takes from this status.
  void retain(const raft_snapshot& node) const {
    require(!node.clocks_agree || node.time_ms - age_ms_max < oldest_,
            "V16: retention removes no fresh message");
  }

private:
  static constexpr std::uint64_t age_ms_max = 1'800'000;

  /// An entry can be applied long after its leader has written it.
  bool is_recent(std::int64_t ms) const {
    return std::abs(ms - static_cast<std::int64_t>(start_ms + time_.now()))
           < 60'000;
  }

  const timeline& time_;
  std::uint64_t oldest_ = UINT64_MAX;
};

} // namespace jindou::sim::nodes
