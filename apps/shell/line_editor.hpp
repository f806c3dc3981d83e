#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace jindou::shell {

/// Reads lines from a terminal, with history, tab completion and usage hints.
class line_editor {
public:
  struct functions {
    /// Returns the completions for the last word of the line.
    std::function<std::vector<std::string>(const std::string& line)> complete;
    /// Returns the argument syntax of the command in the line. The editor shows
    /// it at the right edge.
    std::function<std::string(const std::string& line)> hint;
  };

  /// `history` is the path of the history file. If it is empty, the history is
  /// not saved.
  line_editor(std::string prompt, std::string history, functions f);
  line_editor(const line_editor&) = delete;
  ~line_editor();

  /// Returns the next line. Returns an empty string after Ctrl-C, and nullopt
  /// at the end of the input.
  std::optional<std::string> read();

private:
  struct inner;

  std::unique_ptr<inner> inner_;
};

/// Returns the longest common prefix of the strings in `all`.
std::string shared_begin(const std::vector<std::string>& all);

} // namespace jindou::shell
