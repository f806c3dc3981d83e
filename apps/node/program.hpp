#pragma once

namespace jindou::app {

/// All of `jindou-node`: arguments, signals, start and stop. Returns the exit
/// code.
int run_program(int argc, char** argv);

} // namespace jindou::app
