#pragma once

#include "configs/src/input/environment.hpp"

#include <chrono>
#include <cstddef>
#include <stop_token>
#include <string>

namespace jindou::app {

/// A command line for `/bin/sh`.
struct child_command {
  std::string line;
  /// The working directory.
  std::string dir;
  /// The whole environment of the command.
  configs::environment variables;
  std::chrono::milliseconds time_max{};
};

struct child_result {
  /// Enough for the error message of a program and for the lines before it.
  static constexpr std::size_t output_bytes_max = 16 << 10;

  /// Says how the command failed, such as "ended with exit code 1". It is empty
  /// after a success, and quotes neither the command nor its output.
  std::string failure;
  /// The end of the standard output and the standard error.
  std::string output = {};
};

/// Runs a command and waits until it ends, exceeds its time or is stopped. The
/// command gets no input, no terminal, and none of the node's files, sockets
/// and signal settings. Afterwards, its whole process group is ended.
child_result run_child(const child_command& x, const std::stop_token& stop);

} // namespace jindou::app
