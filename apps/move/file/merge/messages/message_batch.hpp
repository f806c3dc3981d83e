#pragma once

#include "apps/move/file/merge/chat_history.hpp"

#include <deque>
#include <string>
#include <vector>

namespace jindou::moving {

/// Makes the requests that add messages. It builds one request while the node
/// stores the one before.
class message_batch {
public:
  explicit message_batch(import_run& run) : run_(run) {
    // nop
  }

  /// Adds the message with the sequence number `chat.last_seq`.
  void add(const chat_plan& chat, chat_history& history,
           const staged_message& x);

  void flush();

private:
  /// A message whose payload waits for the copy of its file.
  struct new_message {
    const chat_plan* chat;
    staged_message staged;
    wire::json_object row;
    std::string reply = {};
    std::vector<std::string> reactions = {};
    std::optional<file_copy> file = {};
    /// The facts of its content and of its file.
    std::uint64_t key = 0;
    fact copied = {};
    fact end = {};
  };

  void add_marks(chat_history& history, new_message& to);
  void add_content(new_message& x);
  static std::string row_of(const new_message& x, node_requests& further);

  import_run& run_;
  std::deque<new_message> messages_;
  std::vector<write_effect> effects_;
  /// Where a message and a reaction are one item each.
  std::size_t items_ = 0;
  std::size_t bytes_ = 0;
};

} // namespace jindou::moving
