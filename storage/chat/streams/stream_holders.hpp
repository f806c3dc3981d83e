#pragma once

#include "messages/chat/streams/message_event.hpp"
#include "storage/state/state.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Decides under which name the streams of a message are stored. The name is
/// the column `client_msg_no` of a `stream_row`.
///
/// From feature level 3 on, a new streamed message *holds* streams whose name
/// consists of its sender and its client message number. They are deleted with
/// the last message that holds them. All other streams are *shared*: their name
/// is the number alone. These are older and imported streams, and those of
/// events that had no stored message.
///
/// Rows in the table `control` record this, so that no rule must read a log
/// row:
///
///     holder/CHANNEL/SEQ       the name that the message holds
///     holders/CHANNEL/NAME     how many messages hold it, and the last one
///                              that began to, as a u32 each
///     released/CHANNEL/NUMBER  hashes of the senders who no longer hold a
///                              number that others still hold
namespace jindou::storage {

/// False for a number that a client has made to look like the name of held
/// streams. Events come as UTF-8, so no shared stream has such a number.
bool can_name_shared_streams(std::string_view client_msg_no);

/// Records the origin of the streamed message `x`, which was just stored, and
/// makes it a holder. It joins existing shared streams instead, unless they are
/// known to be another sender's. So events can come before their message.
result<void> begin_stream(state& in, chan_t chan_no, message_seq seq,
                          const command::append_message& x);

/// True if the message is a holder.
result<bool> holds_streams(keyed_tables& in, chan_t chan_no, message_seq seq);

/// Removes the holders among the messages from `first` to `last`, and the
/// streams that they were the last to hold. Returns the number of holders.
result<std::size_t> release_streams(state& in, chan_t chan_no,
                                    message_seq first, message_seq last);

/// Deletes the shared streams and the origin of a message that goes. Does
/// nothing if `client_msg_no` is empty.
result<void> drop_shared_streams(state& in, chan_t chan_no,
                                 const std::string& client_msg_no);

/// Returns the streams that a message shows, sorted by key.
result<std::vector<stream_state>>
streams_of_message(keyed_tables& in, chan_t chan_no, message_seq seq,
                   std::string_view client_msg_no);

/// Returns the message that shows the streams `name`, or 0. If several do, it
/// is the newest. `newest` is the newest readable message with their number.
result<message_seq> message_of_streams(keyed_tables& in, chan_t chan_no,
                                       const std::string& name,
                                       message_seq newest);

/// What an event says about its message.
struct event_address {
  std::string_view client_msg_no;
  std::string_view from_uid;
  /// The newest readable message with the number, or 0.
  message_seq newest = 0;
  /// True for a read, in which `from_uid` can also name the reader.
  bool reads = false;
};

/// Returns the name of the streams that an event changes. These are the first
/// that exist of: the streams of `from_uid`, the shared ones, those of the
/// origin's sender, and those of the newest message. Otherwise they are shared.
/// Returns nothing if the message of `from_uid` is gone, and the event would
/// reach that of another sender.
result<std::optional<std::string>>
streams_name_for(state& in, const channel_row& of, const event_address& x);

} // namespace jindou::storage
