#include "tests/simulation/search.hpp"

#include "tests/simulation/fingerprint.hpp"
#include "tests/simulation/report.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <span>
#include <unordered_map>
#include <utility>

namespace jindou::sim {

namespace {

/// Interns values, so that equal values get the same number. Millions of states
/// consist of only a few thousand different node states. A state can therefore
/// be stored as a few numbers, and the result of a step can be cached.
template <class T>
class numbered {
public:
  std::uint32_t number_of(T x) {
    auto [i, fresh] = numbers_.try_emplace(
      fingerprint::of(x), static_cast<std::uint32_t>(values_.size()));
    if (fresh)
      values_.push_back(std::move(x));
    return i->second;
  }

  const T& operator[](std::uint32_t number) const {
    return values_[number];
  }

private:
  std::unordered_map<std::uint64_t, std::uint32_t> numbers_;
  std::deque<T> values_;
};

/// A hash set of state fingerprints that uses open addressing.
class seen_states {
public:
  /// Adds `x` to the set. Returns true if it was not in the set before.
  bool insert(std::uint64_t x) {
    if (2 * size_ >= slots_.size())
      for (auto y :
           std::exchange(slots_, std::vector<std::uint64_t>(4 * size_)))
        slot_of(y) = y;
    auto fresh = std::exchange(slot_of(x), x) != x;
    size_ += fresh ? 1 : 0;
    return fresh;
  }

private:
  std::uint64_t& slot_of(std::uint64_t x) {
    for (auto i = x;; ++i)
      if (auto& y = slots_[i & (slots_.size() - 1)]; y == 0 || y == x)
        return y;
  }

  std::vector<std::uint64_t> slots_ = std::vector<std::uint64_t>(1024);
  std::size_t size_ = 0;
};

struct world_state {
  std::array<std::uint32_t, nodes_max> nodes{};
  std::uint32_t history = 0;
  std::uint32_t spent = 0;         // One bit for each event that has happened.
  std::vector<std::uint32_t> wire; // The packets in flight, sorted.
};

/// Identifies what happens in one step of the search. Numbers below the count
/// of commands select a command. Higher numbers select a packet that arrives.
using input = std::uint32_t;

class explorer {
public:
  explorer(const stage& start, const std::vector<command>& events)
      : start_(start), commands_(events), events_(events.size()) {
    require(events_ <= 32, "script: at most 32 events");
    for (const auto& x : start.nodes) {
      next_.nodes.at(x.number() - 1U) = nodes_.number_of(x);
      if (start.slow_disks[x.number()])
        commands_.emplace_back("persist " + std::to_string(x.number()));
    }
    next_.history = histories_.number_of(start.history);
    for (const auto& x : start.wire)
      next_.wire.push_back(input_of(x));
    enqueue();
  }

  std::string run() {
    failure_context where{[this] { return way(); }};
    log_index committed = 0;
    for (; !queue_.empty(); queue_.pop_front(), ++step_.from) {
      require(steps_.size() < states_max, "script: the world is small");
      const auto& x = queue_.front();
      committed = std::max(committed, histories_[x.history].committed());
      expand(x);
    }
    return std::to_string(steps_.size()) + " states, "
           + std::to_string(inputs_to(steps_.back()).size())
           + " steps deep, commits up to " + std::to_string(committed);
  }

private:
  // This many states need about 1.5 GB of memory.
  static constexpr std::size_t states_max = 30'000'000;

  /// Records how the search first reached a state: from which previous state,
  /// and by which command or packet.
  struct step {
    std::uint32_t from = 0;
    input by = 0;
  };

  /// The new state and the output of one node after one input.
  struct outcome {
    std::uint32_t becomes = 0;
    effects did;
    std::vector<input> sends;
  };

  void expand(const world_state& x) {
    for (auto arrival : x.wire)
      advance(x, arrival, 0);
    for (input i = 0; i < commands_.size(); ++i) {
      auto event = i < events_ ? 1U << i : 0;
      if ((x.spent & event) != 0)
        continue;
      if (commands_[i].verb != "repeat")
        advance(x, i, event);
      else
        for (auto arrival : x.wire)
          advance(x, arrival, event);
    }
  }

  void advance(const world_state& x, input by, std::uint32_t event) {
    step_.by = by;
    auto arrives = by >= commands_.size();
    auto place
      = (arrives ? node_of(packet_of(by).message.to) : commands_[by].arg(0))
        - 1;
    const auto& got = outcome_of(x.nodes.at(place), by);
    if (got.becomes == x.nodes[place] && got.sends.empty())
      return; // The step has no effect, so it leads to no new state.
    next_ = x;
    next_.nodes[place] = got.becomes;
    next_.spent |= event;
    auto& wire = next_.wire;
    if (arrives && event == 0)
      wire.erase(std::find(wire.begin(), wire.end(), by));
    for (auto y : got.sends)
      wire.push_back(y);
    auto key = fingerprint::of(x.nodes, x.history, by);
    auto [known, fresh] = checked_.try_emplace(key);
    if (fresh)
      known->second = check(got);
    next_.history = known->second;
    enqueue();
  }

  const outcome& outcome_of(std::uint32_t number, input by) {
    auto [i, fresh] = outcomes_.try_emplace(fingerprint::of(number, by));
    auto& res = i->second;
    if (!fresh)
      return res;
    auto who = nodes_[number];
    auto slow = start_.slow_disks[who.number()];
    if (by < commands_.size()) {
      std::string refusal;
      res.did = perform(who, commands_[by], slow, refusal);
    } else {
      who.receive(packet_of(by));
      res.did = who.settle(slow);
    }
    for (const auto& x : res.did.send)
      if (start_.carries(x))
        res.sends.push_back(input_of(x));
    res.becomes = nodes_.number_of(std::move(who));
    return res;
  }

  /// Checks the Raft safety rules for the step that is being tried. The
  /// checker's record of past leaders, votes and commits is part of the search
  /// state, so the function returns the id of the updated record.
  std::uint32_t check(const outcome& got) {
    std::array<const node*, nodes_max> all{};
    for (std::size_t i = 0; i < start_.nodes.size(); ++i)
      all[i] = &nodes_[next_.nodes[i]];
    auto history = histories_[next_.history];
    history.check(std::span{all}.first(start_.nodes.size()),
                  nodes_[got.becomes], got.did);
    return histories_.number_of(std::move(history));
  }

  void enqueue() {
    auto& x = next_;
    std::sort(x.wire.begin(), x.wire.end());
    if (seen_.insert(fingerprint::of(x.nodes, x.history, x.spent, x.wire))) {
      queue_.push_back(x);
      steps_.push_back(step_);
    }
  }

  input input_of(const packet& x) {
    return static_cast<input>(commands_.size()) + packets_.number_of(x);
  }

  const packet& packet_of(input x) const {
    return packets_[x - static_cast<input>(commands_.size())];
  }

  std::vector<input> inputs_to(step last) const {
    std::vector<input> res{last.by};
    for (auto i = last.from; i != 0; i = steps_[i].from)
      res.push_back(steps_[i].by);
    std::reverse(res.begin(), res.end());
    return res;
  }

  std::string way() const {
    auto inputs = inputs_to(step_);
    auto res = std::to_string(inputs.size()) + " steps";
    for (auto x : inputs)
      res
        += "\n  "
           + (x < commands_.size() ? commands_[x].text : text_of(packet_of(x)));
    return res;
  }

  const stage& start_;
  // The commands that the search can try: the events that the test lists, then
  // one `persist` command (finish a write) for each slow disk.
  std::vector<command> commands_;
  std::size_t events_;
  numbered<node> nodes_;
  numbered<packet> packets_;
  numbered<checker> histories_;
  std::unordered_map<std::uint64_t, outcome> outcomes_;
  std::unordered_map<std::uint64_t, std::uint32_t> checked_;
  seen_states seen_;
  std::deque<world_state> queue_;
  // The step that reached each state, in the order in which states were queued.
  std::vector<step> steps_;
  step step_;        // The step that is being tried.
  world_state next_; // The state to which `step_` leads.
};

} // namespace

std::string search(const stage& start, const std::vector<command>& events) {
  return explorer{start, events}.run();
}

} // namespace jindou::sim
