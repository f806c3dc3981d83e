#include "apps/bench/results/stolen_time.hpp"

#include <array>
#include <fmt/format.h>
#include <fstream>
#include <sstream>

namespace jindou::bench {

namespace {

constexpr std::uint64_t note_percent_min = 3;

processor_times now() {
  std::ifstream file{"/proc/stat"};
  std::string line;
  std::getline(file, line);
  return read_processor_times(line);
}

} // namespace

processor_times read_processor_times(std::string_view stat) {
  // user, nice, system, idle, iowait, irq, softirq, steal; guests are in user
  std::array<std::uint64_t, 8> ticks{};
  std::istringstream words{std::string{stat}};
  std::string name;
  words >> name;
  if (name != "cpu")
    return {};
  processor_times res;
  for (auto& x : ticks) {
    if (!(words >> x))
      return {};
    res.all += x;
  }
  res.stolen = ticks.back();
  return res;
}

void stolen_time::begin() {
  begun_ = now();
}

std::string stolen_time::note() const {
  auto x = now();
  auto all = x.all - begun_.all;
  auto percent = all == 0 ? 0 : 100 * (x.stolen - begun_.stolen) / all;
  return percent < note_percent_min
           ? std::string{}
           : fmt::format(", {} % of the processors taken by the hypervisor",
                         percent);
}

} // namespace jindou::bench
