#pragma once

#include "configs/src/command_line.hpp"

#include <spdlog/fmt/fmt.h>

#include <cstdint>
#include <cstdio>
#include <string>
#include <unistd.h>
#include <utility>

/// The output of the commands for backups.
namespace jindou::app {

/// Prints to standard output. Unlike `fmt::print`, it never throws.
template <class... Values>
void say(fmt::format_string<Values...> format, Values&&... values) {
  std::fputs(fmt::format(format, std::forward<Values>(values)...).c_str(),
             stdout);
}

/// Prints a line to standard error, and returns `code`.
inline int complain(const std::string& text, int code = configs::exit_failed) {
  std::fflush(stdout); // Both streams often go to the same file.
  std::fprintf(stderr, "jindou-node: %s\n", text.c_str());
  return code;
}

/// Shows progress on a terminal. Elsewhere nobody watches, and cron mails it.
class progress_line {
public:
  void show(const char* what, std::uint64_t done, std::uint64_t total) {
    auto percent = total == 0 ? 0 : done * 100 / total;
    if (!terminal_ || (what == last_what_ && percent == last_))
      return;
    last_what_ = what;
    last_ = percent;
    std::fprintf(stderr, "\r%s %llu of %llu MiB (%llu %%)   ", what,
                 static_cast<unsigned long long>(done >> 20),
                 static_cast<unsigned long long>(total >> 20),
                 static_cast<unsigned long long>(percent));
  }

  void end() const {
    if (terminal_)
      std::fputs("\n", stderr);
  }

private:
  bool terminal_ = isatty(STDERR_FILENO) == 1;
  std::string last_what_;
  std::uint64_t last_ = 0;
};

} // namespace jindou::app
