#pragma once

#include "messages/chat/files/file_tables.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/state/state.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::storage {

/// Changes the holds of files and their uses, for one log entry. It finds no
/// channel, so a pointer to one stays valid. Below feature level 5, the uses
/// change nothing.
class file_holds {
public:
  /// What uses files: a message, a profile or a report.
  struct user {
    keyed::file_holder holder;
    message_seq seq = 0;
    chan_t chan_no = 0;
    /// The `user_hash_of` the sender of a message.
    std::string sender = {};
    bool is_from_back_end = false;
  };

  file_holds(state& in, const record::head& head) : state_(in), head_(head) {
    // nop
  }

  /// Makes `keys` the files that `by` uses. A released hold is revived, but a
  /// client's message revives only the files that its sender has brought. From
  /// feature level 6 on, a message's other keys count as soon as its chat gets
  /// a live hold.
  result<void> replace_uses(const user& by,
                            const std::vector<std::string>& keys);

  /// The same for the message `seq` of a channel.
  result<void> replace_uses(const channel_row& in, message_seq seq,
                            const command::append_message& x);

  /// Ends the uses of the messages from `first` to `last`. A report numbers its
  /// uses by its filings.
  result<void> drop_uses(const keyed::file_holder& of, message_seq first,
                         message_seq last);

  result<std::optional<keyed::file_hold_row>> find(const keyed::hold_id& id);

  /// Moves the `unheld_uses_row` of a hold that becomes live into `row`.
  /// Returns true if there was one.
  result<bool> take_unheld_uses(keyed::file_hold_row& row);

  /// Stores a change by anything but the sweeper. The phase follows from the
  /// uses and the flags of `row`.
  void change(const std::optional<keyed::file_hold_row>& old,
              keyed::file_hold_row row);

  /// Stores `row` with its phase.
  void store(const std::optional<keyed::file_hold_row>& old,
             keyed::file_hold_row row);

  void drop(const keyed::file_hold_row& old);

private:
  bool has_tables() const;
  bool has_sixth_level() const;
  bool accepts_use(const keyed::file_hold_row& x, const user& by) const;
  result<std::vector<keyed::file_use_row>>
  uses_of(const keyed::file_holder& holder, message_seq first,
          message_seq last);
  result<void> add_use(const user& by, const std::string& key);
  result<void> drop_use(const keyed::file_use_row& x);
  result<std::optional<keyed::unheld_uses_row>>
  find_unheld_uses(const keyed::hold_id& of);
  result<void> add_unheld_use(const user& by, const std::string& key);
  result<bool> drop_unheld_use(const keyed::file_use_row& x);
  void drop_due_row(const keyed::file_hold_row& of);

  state& state_;
  const record::head& head_;
};

/// True if the user with that hash has uploaded the file, or has brought it to
/// the holder.
bool was_brought_by(const keyed::file_hold_row& x, std::string_view user_hash);

} // namespace jindou::storage
