#pragma once

#include "actors/chat/history/api/edits/edit_requests.hpp"
#include "messages/chat/history/revision_commands.hpp"
#include "messages/log/commands/command_parts.hpp"

#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::http {

/// Collects the messages that a request deletes, without their payloads. Pure.
class deletion_list {
public:
  /// `request` must outlive this object.
  explicit deletion_list(const delete_request& request);

  /// Adds a message that the request names by id or sequence number.
  void add(const stored_message& x);

  /// Adds the message if it has one of the request's client message numbers.
  void add_if_numbered(const stored_message& x);

  /// Returns the client message numbers of the streamed messages, once each.
  std::vector<std::string> streamed_numbers() const;

  /// Makes the commands leave the shared streams of `number` in place.
  void keep_streams(std::string_view number);

  bool contains(message_seq seq) const {
    return all_.contains(seq);
  }

  /// Returns why the request must be rejected, or "".
  std::string_view objection() const;

  /// Returns the commands that delete the messages, oldest message first.
  std::vector<command::messages_delete> commands() const;

private:
  bool is_of_other_sender(const stored_message& x) const;

  const delete_request& request_;
  std::map<message_seq, command::deleted_message> all_;
  /// The sender of each requested number, or "" if none is found yet.
  std::map<std::string_view, std::string> senders_;
  bool ambiguous_ = false;
};

/// Returns the messages that `commands` have deleted.
/// Shape: `results` has one entry for each command.
std::vector<command::deleted_message>
deleted_by(std::span<const command::messages_delete> commands,
           std::span<const command::applied> results);

} // namespace jindou::actors::http
