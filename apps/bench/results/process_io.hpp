#pragma once

#include "apps/bench/results/figure.hpp"

#include <algorithm>
#include <fstream>
#include <istream>
#include <string>

namespace jindou::bench {

/// The counters of /proc/PID/io, for all threads of a process.
struct process_io {
  /// `write_bytes`: what the process causes to be written to the disk.
  double written = 0;
  /// `rchar` and `syscr`. They include reads from the page cache.
  double read = 0;
  double read_calls = 0;

  static process_io parse(std::istream& text) {
    process_io res;
    std::string name;
    for (double value = 0; text >> name >> value;) {
      if (name == "write_bytes:")
        res.written = value;
      else if (name == "rchar:")
        res.read = value;
      else if (name == "syscr:")
        res.read_calls = value;
    }
    return res;
  }

  /// All counters are 0 if the process cannot be inspected.
  static process_io of(int pid) {
    std::ifstream text{"/proc/" + std::to_string(pid) + "/io"};
    return parse(text);
  }

  /// Adds the growth since `before` as figures of one run of the chat load.
  void report_since(const process_io& before, double seconds, double messages,
                    report& to) const {
    const auto keep
      = [&](const std::string& name, double growth, const char* per_second,
            const char* per_message, double factor) {
          to.at(name, per_second)
            .runs.push_back(growth / factor / factor / seconds);
          to.at(name + "_per_message", per_message)
            .runs.push_back(growth / factor / std::max(messages, 1.0));
        };
    keep("chat.written", written - before.written, "MB/s", "kB", 1e3);
    keep("chat.read", read - before.read, "MB/s", "kB", 1e3);
    keep("chat.read_calls", read_calls - before.read_calls, "calls/s", "calls",
         1);
  }
};

} // namespace jindou::bench
