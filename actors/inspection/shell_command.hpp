#pragma once

#include "actors/inspection/request.hpp"
#include "actors/inspection/table.hpp"
#include "messages/basics/reply.hpp"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::inspection {

/// What a shell may ask of a node, one row per command.
struct shell_command {
  /// One word: `top`.
  std::string_view name;
  role needs = role::look;
  /// First argument with which it operates though it looks else: `drop`.
  std::string_view order;
  /// What stands behind the name: `user:ID|channel:ID/TYPE`; empty: nothing.
  std::string_view usage;
  /// What it does, for `help`; no dot at the end.
  std::string_view sentence;
  /// A whole line that works: `top channel --limit 5`.
  std::string_view example;
  std::size_t arguments_min = 0;
  std::size_t arguments_max = 0;
  std::vector<option> options;
  /// Rows of the answer unless `--limit` says another number.
  std::size_t limit = 20;

  /// Answers exactly once, at once or later, from any thread; a reply that is
  /// dropped says that the command got lost. Runs on the one thread of the
  /// inspector: what it asks of actors goes by `caf::anon_send` with the reply
  /// on board, and nothing waits. What it throws answers "failed".
  std::function<void(const request&, const reply_ptr<table>&)> run;

  /// Returns what an argument that begins so may become, at most `limit`
  /// texts: names of live actors, of rooms. None: nothing completes it.
  std::function<std::vector<std::string>(std::string_view begin,
                                         std::size_t limit)>
    complete;
};

/// All commands of a node, in the order of `help`.
class registry {
public:
  void add(shell_command x);

  /// Returns nullptr if there is none of that name.
  const shell_command* find(std::string_view name) const;

  const std::vector<shell_command>& all() const {
    return all_;
  }

  std::vector<shell_command>& all() {
    return all_;
  }

private:
  std::vector<shell_command> all_;
};

struct node_parts;

/// Puts all commands together: one line for each file that has some.
registry all_commands(const node_parts& of);

/// The same without a node, for help and completion: none of them runs.
registry known_commands();

} // namespace jindou::actors::inspection
