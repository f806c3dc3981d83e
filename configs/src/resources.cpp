#include "configs/src/resources.hpp"

#include "messages/memory_gate.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <filesystem>
#include <fstream>
#include <sched.h>
#include <unistd.h>

namespace jindou::configs {

namespace {

/// Returns the first two numbers of a file. "max" and missing numbers are 0.
std::array<std::int64_t, 2> numbers_in(const std::filesystem::path& file) {
  std::array<std::int64_t, 2> res{};
  std::ifstream{file} >> res[0] >> res[1];
  return res;
}

void limit_cores(resources& x, std::int64_t quota, std::int64_t period) {
  if (quota > 0 && period > 0)
    x.cores = std::min<std::size_t>(x.cores, (quota - 1) / period + 1);
}

void limit_to_group(resources& x, const std::filesystem::path& group) {
  auto [quota, period] = numbers_in(group / "cpu.max");
  limit_cores(x, quota, period);
  limit_cores(x, numbers_in(group / "cpu.cfs_quota_us")[0],
              numbers_in(group / "cpu.cfs_period_us")[0]);
  // Above `memory.high`, the kernel slows the process down almost to a halt.
  for (const auto* name :
       {"memory.max", "memory.high", "memory.limit_in_bytes"}) {
    auto bytes = numbers_in(group / name)[0];
    if (bytes > 0 && static_cast<std::uint64_t>(bytes) < x.memory_bytes) {
      x.memory_bytes = bytes;
      x.memory_group = group;
    }
  }
}

std::size_t cores_by_affinity() {
  // One set has 1,024 cores, and the call fails if the kernel supports more.
  std::array<cpu_set_t, 8> sets{};
  if (::sched_getaffinity(0, sizeof(sets), sets.data()) == 0)
    return CPU_COUNT_S(sizeof(sets), sets.data());
  return std::max(1L, ::sysconf(_SC_NPROCESSORS_ONLN));
}

template <class T>
void lower_default(T& value, T by_default, std::uint64_t to) {
  if (value == by_default)
    value = static_cast<T>(std::min<std::uint64_t>(by_default, to));
}

/// A connection with TLS, its ten watches and its share of the client API take
/// about a third of the 126 KiB that this leaves for each.
void raise_limits(option_values& x, const std::set<std::string>& given,
                  std::uint64_t limit) {
  constexpr std::uint64_t usual_gib = 12;
  constexpr std::uint64_t most_gib = 100 * usual_gib; // The options' ranges.
  const auto raise = [&](const char* name, std::size_t& value) {
    if (!given.contains(name))
      value = value * std::clamp(limit >> 30, usual_gib, most_gib) / usual_gib;
  };
  raise("gateway.connections-max", x.gateway.connections_max);
  raise("client-api.connections-max", x.client_api.connections_max);
  raise("client-api.watches-max", x.client_api.watches_max);
}

} // namespace

resources within_cgroups(resources machine, const std::string& root) {
  std::ifstream in{root + "/proc/self/cgroup"};
  // Each line is "id:controllers:path". Version 2 names no controllers.
  for (std::string id, controllers, path; std::getline(in, id, ':')
                                          && std::getline(in, controllers, ':')
                                          && std::getline(in, path);) {
    // The search starts at the mount point, because a container can have its
    // own group mounted there while the path is that of the host.
    auto group = std::filesystem::path{root + "/sys/fs/cgroup"} / controllers;
    limit_to_group(machine, group);
    for (const auto& name : std::filesystem::path{path}.relative_path())
      limit_to_group(machine, group /= name);
  }
  return machine;
}

const resources& own_resources() {
  static const auto res = within_cgroups(
    {cores_by_affinity(), static_cast<std::uint64_t>(::sysconf(_SC_PHYS_PAGES))
                            * ::sysconf(_SC_PAGESIZE)},
    "");
  return res;
}

std::uint64_t memory_limit(const option_values& x) {
  auto given = x.node.memory_bytes_max;
  auto found = own_resources().memory_bytes;
  return given == 0 ? found : std::min(given, found);
}

/// The other half of the cores is for the actors. With more than eight threads,
/// each would get too little of `gateway.node-window`.
std::size_t io_threads(const option_sections::gateway& x, std::size_t cores,
                       std::uint64_t limit) {
  constexpr std::uint64_t bytes_per_thread = 256 << 20;
  if (x.io_threads > 0)
    return x.io_threads;
  return std::clamp<std::size_t>(
    std::min<std::uint64_t>(cores / 2, limit / bytes_per_thread), 1, 8);
}

/// Both caches together take a 32nd of a large limit, so most of it stays for
/// the connections and the page cache. They fill only with use.
std::uint64_t state_cache_bytes(std::uint64_t limit) {
  return std::clamp<std::uint64_t>(limit / 64,
                                   scaled_to_memory(64 << 20, limit), 1 << 30);
}

option_values fitted_to_memory(const options& chosen, std::uint64_t limit) {
  static const option_values usual;
  option_values x = static_cast<const option_values&>(chosen);
  raise_limits(x, chosen.given, limit);
  auto scale = [limit](auto& value, auto by_default, std::uint64_t least) {
    lower_default(value, by_default,
                  std::max(scaled_to_memory(by_default, limit), least));
  };
  scale(x.gateway.connections_max, usual.gateway.connections_max, 1);
  // The largest message must still fit into a request.
  scale(x.http.body_bytes_max, usual.http.body_bytes_max, 4 << 20);
  scale(x.inspection.trace_bytes_max, usual.inspection.trace_bytes_max, 0);
  scale(x.inspection.user_history_bytes_max,
        usual.inspection.user_history_bytes_max, 0);
  scale(x.storage.cache_kib, usual.storage.cache_kib, 1'024);
  auto records = scaled_to_memory(usual.storage.dedupe_records, limit);
  lower_default(x.storage.dedupe_records, usual.storage.dedupe_records,
                std::bit_floor(std::max<std::uint64_t>(records, 1'024)));
  lower_default(x.gateway.recv_bytes_max, usual.gateway.recv_bytes_max,
                limit / 8);
  return x;
}

} // namespace jindou::configs
