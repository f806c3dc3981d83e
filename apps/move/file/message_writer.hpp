#pragma once

#include "apps/move/file/chat_plan.hpp"
#include "apps/move/file/request_sink.hpp"

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <vector>

namespace jindou::moving {

/// Makes the requests to /import/messages. It builds one request while the node
/// stores the one before.
class message_writer {
public:
  /// `now` is the time of the messages that have none, in ms since 1970.
  message_writer(item_stage& stage, request_sink& sink, import_tally& tally,
                 std::uint64_t now)
      : stage_(stage), sink_(sink), tally_(tally), now_(now) {
    // nop
  }

  /// Counts all messages of the chat, and sends those that the node lacks. It
  /// repeats the last stored one, whose reactions can be incomplete.
  /// `on_message` is for the progress.
  void write(const chat_plan& chat, const std::function<void()>& on_message);

  void flush();

private:
  void add_message(message_seq seq, const staged_message& x);
  wire::json_object row_of(message_seq seq, const staged_message& x);
  std::string payload_of(const staged_message& x);
  void note_parent(message_seq seq, const staged_message& x);
  std::vector<std::string> reactions_of(const staged_message& x);
  void choose_pins();
  void add_row(std::string row, std::size_t reactions);
  void end_channel();

  item_stage& stage_;
  request_sink& sink_;
  import_tally& tally_;
  std::uint64_t now_;
  const chat_plan* chat_ = nullptr;
  /// The offsets of the messages of `chat_` that keep their pins.
  std::set<std::uint64_t> pins_;
  /// The JSON of the messages of `chat_`, and of the channels before it.
  std::vector<std::string> rows_;
  std::vector<std::string> channels_;
  std::size_t items_ = 0;
  std::size_t bytes_ = 0;
};

} // namespace jindou::moving
