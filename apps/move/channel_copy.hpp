#pragma once

#include "apps/move/v2/old_state.hpp"
#include "apps/move/worker.hpp"

#include <nlohmann/json.hpp>

#include <string>

namespace jindou::moving {

/// Copies the messages of one channel from v2 to jindou, page by page.
class channel_copy {
public:
  /// jindou has the first `have` messages. If the channel id is unusable in
  /// jindou, `why_left` says why, and the messages are only saved to a file.
  channel_copy(worker& by, used_channels::value_type& of, message_seq have,
               std::string why_left);

  const channel_key& key() const {
    return key_;
  }

  bool done() const {
    return done_;
  }

  /// Builds the JSON that asks v2 for the next page of this channel's messages.
  /// The page starts with the last message that jindou already has, for two
  /// reasons. First, v2 omits the flags of the first message of a page. Second,
  /// jindou checks that this message equals its own copy.
  json question() const;

  void take(const json& page);

  void give_up(const std::string& why);

  /// Checks that jindou has all messages that were sent to it, and adds this
  /// channel's totals to the report. `there` is jindou's last sequence number.
  void count(message_seq there);

private:
  void add(const json& message);
  bool admit(const json& listed, const std::string& why);
  void send();

  worker& by_;
  const channel_key& key_;
  used_channel& used_;
  std::string why_left_;
  message_seq before_;
  message_seq have_;
  bool done_ = false;
  json rows_ = json::array();
  std::size_t bytes_ = 0;
};

/// Stops the run, because jindou has messages in `key` that v2 does not have.
void stop_for_own_messages(report& log, const channel_key& key);

/// Imports the streams of `message`, which hold content that was sent in parts.
/// Returns false if that fails and the operator has not allowed to skip them.
bool copy_streams(worker& by, const channel_key& key, const json& message);

} // namespace jindou::moving
