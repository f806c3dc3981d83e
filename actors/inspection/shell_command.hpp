#pragma once

#include "actors/inspection/request.hpp"
#include "actors/inspection/table.hpp"
#include "messages/basics/reply.hpp"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::inspection {

/// One way to call a command, as `help` and the man page list it.
struct command_form {
  /// The syntax after the command name, such as `remove ID`.
  std::string_view usage, sentence, example;

  std::string_view first_word() const {
    return usage.substr(0, usage.find(' '));
  }
};

/// The definition of one shell command: its syntax, its help text and the
/// function that runs it.
struct shell_command {
  /// The command name. It is a single word, such as `top`.
  std::string_view name;
  role needs = role::look;
  /// True if `role::moderate` may run the command, whatever `needs` says.
  bool for_moderators = false;
  /// The first arguments that require `role::operate` although the command is
  /// otherwise read-only, such as `drop` in `quarantine drop`.
  std::vector<std::string_view> admin_arguments;
  /// The syntax of the arguments, such as `user:ID|channel:ID/TYPE`. Empty if
  /// the command has no arguments.
  std::string_view usage;
  /// The description that `help` shows, without a final full stop.
  std::string_view sentence;
  /// A complete, valid command line, such as `top channel --limit 5`.
  std::string_view example;
  /// The actions of a command that has several, such as `member add`.
  std::vector<command_form> forms;
  std::size_t arguments_min = 0;
  std::size_t arguments_max = 0;
  std::vector<option> options;
  /// The maximum number of rows in the response if `--limit` is not given.
  std::size_t limit = 20;

  /// Runs the command. The function must reply exactly once, either immediately
  /// or later from any thread. If it drops the reply or throws, the shell gets
  /// the outcome `failed`.
  /// All commands share one thread, so it must not block. To read or change
  /// stored data, use `as_call`. To query an actor, use `caf::anon_send` with a
  /// message that carries the reply.
  std::function<void(const request&, const reply_ptr<table>&)> run;

  /// Returns at most `limit` completions for an argument that starts with
  /// `begin`, for example names of actors or modules. If this member is empty,
  /// the arguments have no tab completion.
  std::function<std::vector<std::string>(std::string_view begin,
                                         std::size_t limit)>
    complete;

  /// Returns `forms`, or the only form of a command without actions.
  std::vector<command_form> all_forms() const;

  /// True if the command is an admin command with these arguments.
  bool operates(const request& asked) const;
};

/// Returns a function for `shell_command::complete` that offers the names of
/// the actions in `forms`.
decltype(shell_command::complete)
first_words_of(std::vector<command_form> forms);

/// The list of all shell commands, in the order in which `help` shows them.
class registry {
public:
  void add(shell_command x);

  /// Returns the command with this name, or nullptr if there is none.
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

/// Builds the registry with all shell commands. Each source file that defines
/// commands is registered here.
registry all_commands(const node_parts& of);

/// Builds the registry without a node, to generate `--help` and the man page.
/// These commands must not be run.
registry known_commands();

} // namespace jindou::actors::inspection
