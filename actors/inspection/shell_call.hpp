#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"
#include "actors/node_api/node_call.hpp"

#include <functional>

namespace jindou::actors::inspection {

/// A running command that uses the node API. An operator needs the shell most
/// when the cluster is unhealthy, so its reads wait only briefly for a barrier.
struct shell_call : node_call {
  shell_call(const node_parts& parts, request line);

  const node_parts& of;
  const request asked;
};

/// The coroutine of a command. It runs on the thread of the shell commands, so
/// that its work never delays a thread of the store.
using shell_task = std::function<waiting<table>(shell_call&)>;

/// Runs `task` and responds with its table.
/// Shape: `of` must live as long as the command.
void start_call(const node_parts& of, const request& asked, shell_task task,
                reply_ptr<table> answer);

/// Returns a function for `shell_command::run` that calls `start_call`.
decltype(shell_command::run) as_call(const node_parts& of, shell_task task);

} // namespace jindou::actors::inspection
