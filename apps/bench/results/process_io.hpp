#pragma once

#include "apps/bench/results/figure.hpp"

#include <algorithm>
#include <fstream>
#include <istream>
#include <optional>
#include <string>
#include <sys/stat.h>
#include <sys/sysmacros.h>

namespace jindou::bench {

/// The counters of /proc/PID/io, for all threads of a process, and of its disk.
struct process_io {
  /// `write_bytes`: what the process has changed in the page cache. Linux
  /// counts a large folio in full, although it writes only the changed blocks.
  double written = 0;
  /// What all processes have written to the disk of its working directory.
  std::optional<double> disk_written;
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

  /// The seventh number of a block device's `stat` counts written sectors.
  static std::optional<double> parse_disk_written(std::istream& text) {
    double sectors = 0;
    for (auto i = 0; i < 7; ++i)
      text >> sectors;
    return text ? std::optional{512 * sectors} : std::nullopt;
  }

  /// All counters are 0 if the process cannot be inspected.
  static process_io of(int pid) {
    const auto folder = "/proc/" + std::to_string(pid);
    std::ifstream text{folder + "/io"};
    auto res = parse(text);
    if (struct stat x{}; ::stat((folder + "/cwd").c_str(), &x) == 0) {
      std::ifstream disk{"/sys/dev/block/" + std::to_string(major(x.st_dev))
                         + ':' + std::to_string(minor(x.st_dev)) + "/stat"};
      res.disk_written = parse_disk_written(disk);
    }
    return res;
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
    if (disk_written && before.disk_written)
      keep("chat.disk_written", *disk_written - *before.disk_written, "MB/s",
           "kB", 1e3);
    keep("chat.read", read - before.read, "MB/s", "kB", 1e3);
    keep("chat.read_calls", read_calls - before.read_calls, "calls/s", "calls",
         1);
  }
};

} // namespace jindou::bench
