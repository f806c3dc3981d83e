#pragma once

#include "apps/move/file/merge/import_run.hpp"
#include "apps/move/file/merge/messages/message_form.hpp"
#include "apps/move/file/merge/reader_writer.hpp"

#include <set>

namespace jindou::moving {

/// The messages of one chat on the node, and what the new and the changed
/// messages of the file share. The messages lie in the temporary file.
class chat_history {
public:
  /// Reads the messages, and deletes those that the file has truncated.
  chat_history(import_run& run, const chat_plan& chat);

  std::optional<message_on_node> find(message_id id) const;

  /// False if somebody has written to the chat, because history must come
  /// first.
  bool takes_messages() const {
    return takes_messages_;
  }

  /// Units: s since 1970.
  std::uint64_t newest_timestamp() const {
    return newest_timestamp_;
  }

  /// The messages of the earlier runs. A read position can name one that this
  /// file lacks.
  std::span<const message_place> earlier_places() const {
    return earlier_places_;
  }

  /// Counts the imported messages in the file's period that the file has not
  /// named with `note_listed`.
  std::uint64_t unlisted() const {
    return unlisted_;
  }

  void note_listed(message_id id, const message_on_node& x);

  /// Returns the key of a message's content, or of another fact of it.
  std::uint64_t key_of(message_id id, std::string_view name = {},
                       std::string_view uid = {}) const;

  /// The fact that the last message of the chat is an imported one.
  fact end_at(message_seq seq) const;

  /// The fact that the message has a copy of its upload.
  fact file_of(const staged_message& x) const;

  /// Deletes a message unless the node has changed it. Returns true if so.
  bool remove(message_id id, const message_on_node& x);

  /// Stores what the replies to a message quote.
  void note_parent(const staged_message& x, message_seq seq,
                   const shown_content& content);

  /// Returns an object with the member `reply`, or "" without the parent.
  std::string reply_to(const std::string& parent) const;

  /// Returns the newest reaction of each user, and counts the others.
  std::vector<staged_reaction> reactions_of(const staged_message& x,
                                            bool& is_whole);

  /// True if the message has one of the newest pins of the file.
  bool keeps_pin(const staged_message& x);

  /// Adds the fields of a pin to a row of /import/messages. Returns false if
  /// the node has no room for it.
  bool add_pin(wire::json_object& row, const staged_message& x);

  /// The messages that have a pin on the node, with the changes so far.
  std::set<message_id> pinned;

  /// The new pins of stored messages. They wait for the end of the chat,
  /// because the pin that makes room can be that of a later message.
  std::vector<std::pair<staged_message, write_effect>> waiting_pins;

private:
  void read_page(message_seq first);
  void read_pins();
  bool is_in_period(message_id id, const message_on_node& x) const;
  std::string quote_of(message_id id, const message_on_node& x,
                       const shown_content& content) const;

  import_run& run_;
  const chat_plan& chat_;
  message_id last_id_ = 0;
  bool takes_messages_ = true;
  std::uint64_t newest_timestamp_ = 0;
  std::uint64_t unlisted_ = 0;
  std::vector<message_place> earlier_places_;
  /// The offsets of the messages that keep their pins.
  std::set<std::uint64_t> newest_pins_;
};

/// Returns the row of the table that counts a message.
std::string_view row_of_message(const staged_message& x);

/// Returns the rows that count what else the node has of a message with this
/// content, and counts what it lacks.
std::vector<write_effect> details_of_message(import_run& run,
                                             const staged_message& x,
                                             const shown_content& content);

/// Returns the JSON of a reaction in /import/messages.
std::string imported_reaction_json(const staged_reaction& x);

} // namespace jindou::moving
