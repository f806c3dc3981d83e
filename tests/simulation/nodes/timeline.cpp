#include "tests/simulation/nodes/timeline.hpp"

#include "tests/simulation/report.hpp"

#include <algorithm>
#include <cstdio>
#include <utility>

namespace jindou::sim::nodes {

namespace {

constexpr unsigned serial_bits = 24;

} // namespace

timeline::timeline(std::uint64_t seed, nodes::plan with, bool verbose)
    : chance(seed), plan(std::move(with)), verbose_(verbose) {
  // nop
}

timeline::timer timeline::add(std::function<void()> run,
                              const millis* held_until) {
  actions_.push_back({std::move(run), held_until});
  due_.push_back(never << serial_bits);
  return due_.size() - 1;
}

void timeline::at(millis time, timer x) {
  due_[x] = std::min(due_[x], std::max(time, now_) << serial_bits | ++serial_);
}

void timeline::pass(millis time) {
  auto end = now_ + time;
  for (;;) {
    auto next = std::min_element(due_.begin(), due_.end());
    if (*next >> serial_bits > end)
      break;
    require(++steps_ < 2'000'000, "L5: events do not multiply");
    witness(*next);
    now_ = std::exchange(*next, never << serial_bits) >> serial_bits;
    auto which = static_cast<timer>(next - due_.begin());
    const auto& [run, held_until] = actions_[which];
    // After a pause, threads resume in a random order.
    if (held_until != nullptr && now_ < *held_until)
      at(*held_until + chance.between(0, 2), which);
    else
      run();
  }
  now_ = end;
}

void timeline::note(node_id node, const char* text,
                    std::array<std::uint64_t, 4> numbers) {
  auto& x = events_[noted_++ % events_.size()];
  x = {now_, node, text, numbers};
  for (auto n : numbers)
    witness(n);
  if (verbose_)
    std::fputs(x.line().c_str(), stdout);
}

std::string timeline::event::line() const {
  auto res
    = "  " + std::to_string(time) + " node " + std::to_string(node) + ' ';
  std::size_t next = 0;
  for (auto c : std::string_view{text})
    res += c == '#' ? std::to_string(numbers.at(next++)) : std::string(1, c);
  return res + '\n';
}

std::string timeline::last_events() const {
  std::string res;
  for (auto i = noted_ - std::min(noted_, events_.size()); i < noted_; ++i)
    res += events_[i % events_.size()].line();
  return res;
}

} // namespace jindou::sim::nodes
