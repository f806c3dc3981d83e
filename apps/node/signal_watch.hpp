#pragma once

#include <chrono>
#include <csignal>
#include <functional>
#include <future>
#include <string>
#include <thread>

/// Lets a signal or a time limit end a start or a shutdown that hangs.
namespace jindou::app {

/// Blocks SIGTERM, SIGINT and SIGHUP in this thread and in all threads that it
/// starts later, so that the main thread can wait for them. Returns that set.
sigset_t block_signals();

/// Starts a thread that lets SIGTERM and SIGINT end the process immediately,
/// until `started` is ready. That is safe, because the node has not
/// acknowledged anything yet.
std::thread watch_start(std::future<void> started);

/// Starts a thread that ends the process immediately if a second SIGTERM or
/// SIGINT arrives, or if the shutdown exceeds `budget`. That is safe, because
/// acknowledged data is already on disk. SIGHUP, for example from a closed
/// terminal or from log rotation, does not end the process.
/// `awaited` says for the log what a late shutdown is waiting for.
void watch_stop(std::chrono::nanoseconds budget,
                std::function<std::string()> awaited);

} // namespace jindou::app
