#include "tests/whole_cluster/timeline.hpp"

#include "messages/basics/hash.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <pthread.h>
#include <utility>

namespace jindou::whole {

namespace {

timeline*& running_timeline() {
  static timeline* one = nullptr;
  return one;
}

} // namespace

timeline::timeline(std::uint64_t seed) : random_(seed) {
  running_timeline() = this;
}

timeline::~timeline() {
  running_timeline() = nullptr;
}

timeline* timeline::current() {
  static const auto only = ::pthread_self();
  if (::pthread_equal(only, ::pthread_self()) == 0) {
    std::fputs("[violated] H: a thread runs that no seed decides\n", stderr);
    std::abort();
  }
  return running_timeline();
}

nanos timeline::between(nanos least, nanos most) {
  return least
         + nanos{below(static_cast<std::uint64_t>((most - least).count()) + 1)};
}

void timeline::after(nanos delay, std::function<void()> event) {
  events_.emplace(now() + delay, std::move(event));
}

bool timeline::run_until(const std::function<bool()>& done, nanos most) {
  auto end = now_ + most;
  while (!done()) {
    if (events_.empty() || events_.begin()->first > end) {
      now_ = std::max(now_, end);
      return false;
    }
    auto next = events_.extract(events_.begin());
    now_ = std::max(now_, next.key());
    trace_ = trace_ * 31 + static_cast<std::uint64_t>(now_.count());
    next.mapped()();
  }
  return true;
}

void timeline::run_for(nanos time) {
  run_until([] { return false; }, time);
}

void timeline::leap(nanos time) {
  note(fmt::format("{} minutes pass", time / 1min));
  now_ += time;
}

void timeline::end_run(const std::map<std::string, std::string>& violations,
                       const std::map<std::string, std::size_t>& counts) const {
  for (const auto& [label, what] : violations)
    fmt::print("[violated] {}: {}\n", label, what);
  for (const auto& [name, n] : counts)
    fmt::print("[count] {} {}\n", name, n);
  fmt::print("[trace] {}\n", trace_);
  std::fflush(stdout);
  std::_Exit(violations.empty() ? 0 : 1);
}

void timeline::note(const std::string& line) {
  trace_ = trace_ * 31 + hash64{}.add(line).value();
  std::printf("%10.6f %s\n", std::chrono::duration<double>{now_}.count(),
              line.c_str());
}

} // namespace jindou::whole
