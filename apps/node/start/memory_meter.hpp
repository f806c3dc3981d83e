#pragma once

#include "messages/memory_gate.hpp"

#include <cstdint>
#include <string>

namespace jindou::app {

/// Returns the memory that the kernel cannot reclaim: the anonymous pages of
/// the process, and the socket buffers of its cgroup.
/// Shape: `statm` is the path of /proc/self/statm. `group` is the directory of
/// the cgroup, or "" if none limits the memory.
std::uint64_t unreclaimable_bytes(const std::string& statm,
                                  const std::string& group);

/// Returns a gate that keeps this process below `limit` bytes.
memory_gate_ptr make_memory_gate(std::uint64_t limit);

} // namespace jindou::app
