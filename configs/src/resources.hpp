#pragma once

#include "configs/src/options.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

namespace jindou::configs {

/// The processor cores and the memory that a process may use.
struct resources {
  std::size_t cores = 1;
  std::uint64_t memory_bytes = 0;
  /// The directory of the cgroup that sets `memory_bytes`, or "" if none does.
  std::string memory_group = {};
};

/// Lowers `machine` to the limits of the process's cgroups (version 1 or 2) and
/// of their parents. A CPU quota is rounded up to whole cores. Files that are
/// missing or invalid are ignored.
/// Shape: `root` is the directory that holds `proc` and `sys`.
resources within_cgroups(resources machine, const std::string& root);

/// Returns what this process may use, given its CPU affinity and its cgroups.
/// The values are read at the first call.
const resources& own_resources();

/// Returns the memory limit of a node with the options `x`, in bytes.
std::uint64_t memory_limit(const option_values& x);

/// Returns the number of I/O threads: the option, or the choice for a machine
/// with `cores` and a memory limit of `limit` bytes. Pure.
std::size_t io_threads(const option_sections::gateway& x, std::size_t cores,
                       std::uint64_t limit);

/// Returns the size of the applier's cache of channels, and of that of rows,
/// for a memory limit of `limit` bytes. Pure.
std::uint64_t state_cache_bytes(std::uint64_t limit);

/// Lowers the options for caches and buffers so that they fit into `limit`
/// bytes. An option that differs from its default stays as it is. With much
/// memory, it raises the limits of connections and watches that are not given.
option_values fitted_to_memory(const options& chosen, std::uint64_t limit);

} // namespace jindou::configs
