#pragma once

#include "configs/src/defaults/throw_away.hpp"
#include "configs/src/input/environment.hpp"

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace jindou::configs {

/// Exit codes of the program, as `--help` lists them.
constexpr int exit_ok = 0;
constexpr int exit_failed = 1;
constexpr int exit_usage = 2;
constexpr int exit_damaged = 65; // EX_DATAERR
constexpr int exit_disk = 74;    // EX_IOERR
constexpr int exit_config = 78;  // EX_CONFIG

/// The program has nothing more to do: what it prints and returns.
struct ending {
  int code = exit_ok;
  /// Belongs on standard output if `code` is 0, else on standard error.
  std::string text;
  /// These go to standard error, before the text.
  std::vector<std::string> warnings{};
};

/// Checks what this room cannot; an error names its option in `key`. The flag
/// says that nothing is to be run (`--check-config`).
using further_check
  = std::function<result<void, config_error>(const options&, bool)>;

/// Reads the arguments (without the program's name) and the other sources that
/// `load` lists. `further` sees what is to be run or checked, not what serves a
/// backup or restore. Without `find_place`, `--throw-away` is rejected.
std::variant<options, ending> parse(std::span<const std::string> arguments,
                                    const further_check& further = {},
                                    environment variables = {},
                                    const place_finder& find_place = {});

/// The same for the arguments of `main` and the environment of the process.
std::variant<options, ending> parse(int argc, const char* const* argv,
                                    const further_check& further = {},
                                    const place_finder& find_place = {});

/// Prints the text where it belongs and returns the code.
int finish(const ending& x);

} // namespace jindou::configs
