#include "apps/node/repair/change_finisher.hpp"

#include "actors/node_api/call_loop.hpp"
#include "actors/node_api/repair_pass.hpp"
#include "messages/metrics/counter.hpp"

#include <chrono>
#include <deque>
#include <map>
#include <memory>
#include <stop_token>
#include <utility>

namespace jindou::app {

namespace {

/// A round checks the changes from before the previous round. So a call has
/// this long to make its second step itself.
constexpr std::chrono::milliseconds finishing_interval{500};

/// Many changes at once wait for this many rounds: the time of a request.
constexpr std::size_t rounds_for_many_changes
  = limits::request_deadline / finishing_interval;

/// So many steps of sweeps in a round take about a tenth of the applier's time.
constexpr int sweep_steps_per_round = 32;

class change_finisher {
public:
  change_finisher(actors::node_port& node, metrics_ptr stats)
      : node_(node), stats_(std::move(stats)), loop_(node) {
    // nop
  }

  void run(const std::stop_token& stop) {
    using clock = actors::node_call::clock;
    for (auto next = clock::now(); loop_.idle_until(next, stop);
         next = clock::now() + finishing_interval) {
      auto call = loop_.call();
      auto now = loop_.run(actors::applied_positions(call));
      if (!now)
        continue;
      for (group_id group = 1; !rounds_.empty() && group <= now->size();
           ++group)
        check(call, group, stop);
      continue_sweeps(call, stop);
      rounds_.push_back(*std::move(now));
      if (rounds_.size() > rounds_for_many_changes)
        rounds_.pop_front();
    }
  }

private:
  /// The next round repeats a step that has failed.
  bool step(actors::repair_pass& pass, actors::node_call& call) {
    const auto before = pass.repaired();
    const auto done = loop_.run(pass.step(call));
    stats_->add(counter::changes_repaired, pass.repaired() - before);
    return static_cast<bool>(done);
  }

  void check(actors::node_call& call, group_id group,
             const std::stop_token& stop) {
    if (!node_.slots().cache_validity->leads(group)) {
      sweeps_.erase(group);
      checked_.erase(group);
      return;
    }
    const auto up_to = position_in(rounds_.back(), group);
    if (checked_[group] == up_to)
      return;
    actors::repair_pass pass{group, up_to};
    pass.limit_many_rows(position_in(rounds_.front(), group));
    while (!pass.ended())
      if (stop.stop_requested() || !step(pass, call))
        return;
    if (!pass.skipped())
      checked_[group] = pass.up_to();
    if (pass.needs_sweep())
      sweeps_.try_emplace(group, actors::repair_pass::sweep(group));
  }

  void continue_sweeps(actors::node_call& call, const std::stop_token& stop) {
    for (int n = 0; n < sweep_steps_per_round; ++n) {
      if (sweeps_.empty() || stop.stop_requested())
        return;
      auto i = sweeps_.upper_bound(last_swept_);
      if (i == sweeps_.end())
        i = sweeps_.begin();
      last_swept_ = i->first;
      if (!step(i->second, call))
        return;
      if (i->second.ended())
        sweeps_.erase(i);
    }
  }

  actors::node_port& node_;
  metrics_ptr stats_;
  actors::call_loop loop_;
  /// How far this node had applied the groups in the latest rounds.
  std::deque<group_positions> rounds_;
  /// For each group, the log index up to which it has no pending changes.
  std::map<group_id, std::uint64_t> checked_;
  std::map<group_id, actors::repair_pass> sweeps_;
  group_id last_swept_ = 0;
};

} // namespace

std::jthread start_change_finisher(actors::node_port& node, metrics_ptr stats) {
  auto x = std::make_unique<change_finisher>(node, std::move(stats));
  return std::jthread{
    [x = std::move(x)](const std::stop_token& stop) { x->run(stop); }};
}

} // namespace jindou::app
