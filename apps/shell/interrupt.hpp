#pragma once

#include <chrono>

/// Handles Ctrl-C, so that it stops the current command and not the shell.
namespace jindou::shell {

/// Installs a SIGINT handler that only sets the flag for `interrupted`.
void catch_interrupts();

/// True if SIGINT has arrived since the last call of `forget_interrupt`.
bool interrupted();

void forget_interrupt();

/// Sleeps for `time`. Returns early if SIGINT arrives.
void wait_for(std::chrono::milliseconds time);

} // namespace jindou::shell
