#pragma once

namespace jindou::app {

/// The main function of `jindou-node`. It parses the arguments, handles
/// signals, and starts and stops the node. Returns the exit code.
int run_program(int argc, char** argv);

} // namespace jindou::app
