#pragma once

#include "apps/move/file/merge/file_transfer.hpp"
#include "apps/move/file/staged_items.hpp"
#include "apps/move/json_values.hpp"

#include <optional>
#include <string>
#include <vector>

/// The payload of an imported message, and the values by which a later run
/// compares it. Nothing is copied as JSON, so old data cannot pose as a card or
/// a poll. Pure.
namespace jindou::moving {

/// A message that the node has.
struct message_on_node {
  std::uint64_t seq = 0;
  std::string uid = {};
  /// Units: s since 1970.
  std::uint64_t timestamp = 0;
  std::string version = {};
  std::string payload = {};
  bool is_deleted = false;
  /// The users and their emojis. A message with very many has no list.
  std::vector<std::string> reactors = {};
  std::vector<std::string> emojis = {};
  bool lists_reactions = true;

  static void fields(auto& x, auto&& f) {
    f(x.seq, x.uid, x.timestamp, x.version, x.payload, x.is_deleted, x.reactors,
      x.emojis, x.lists_reactions);
  }
};

/// Reads an element of /messages.
message_on_node message_on_node_in(const json& x);

/// What users see of a message.
struct shown_content {
  std::string text;
  std::optional<copied_file> file = {};
  bool is_deleted = false;
  bool is_reply = false;

  std::string value() const;
};

shown_content content_of(const message_on_node& x);

/// Without `file`, an upload stays a link.
shown_content content_of(const staged_message& x,
                         const std::optional<copied_file>& file);

/// Returns the value of a message in the file. It has no signature of an
/// address, and differs for a copy and a link.
std::string value_in_file(const staged_message& x, bool is_copy);

/// `reply` is "", or an object with that member.
std::string payload_of(const staged_message& x, const shown_content& content,
                       const std::string& reply);

} // namespace jindou::moving
