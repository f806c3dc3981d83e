#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace jindou::bench {

/// Time of all processors since the start of the system, in ticks: the line
/// `cpu` of /proc/stat (proc(5)).
struct processor_times {
  std::uint64_t all = 0;
  /// What a hypervisor gave to others while a processor had work.
  std::uint64_t stolen = 0;
};

/// Reads the first line of /proc/stat. Zeros if it is none.
processor_times read_processor_times(std::string_view stat);

/// Tells what a hypervisor takes from a measurement: on a virtual machine with
/// busy neighbours that may be more than any change of the code.
class stolen_time {
public:
  /// Begins anew.
  void begin();

  /// What was taken since then, for a line of progress; empty below 3 %.
  std::string note() const;

private:
  processor_times begun_;
};

} // namespace jindou::bench
