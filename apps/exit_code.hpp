#pragma once

/// The exit codes of the command-line tools. Scripts can rely on these values.
namespace jindou::exit_code {

constexpr int ok = 0;
constexpr int failed = 1;
constexpr int usage = 2;
constexpr int cannot_connect = 3;
constexpr int refused = 4;
constexpr int unhealthy = 5;
constexpr int interrupted = 130;

} // namespace jindou::exit_code
