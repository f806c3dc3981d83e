#pragma once

#include "actors/chat/history/api/brief_form.hpp"
#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/http_call.hpp"

#include <optional>
#include <span>
#include <vector>

/// Prepares stored messages for a response. Every call that shows messages with
/// their streams and reactions does it here, and then writes them with
/// `message_json`.
namespace jindou::actors::http {

/// What a call shows of its messages.
struct wanted_details {
  brief_form brief = {};
  /// If false, a stream has only its state, and not its text.
  bool snapshots = true;
  /// Each is false if the channel is known to have none, which saves a query.
  bool reactions = true;
  bool replies = true;
  bool hidden_senders = true;
  /// The reader's floor, if the call has more than one channel. Otherwise
  /// `hidden_up_to` gives it.
  std::optional<message_seq> hidden_to = {};
  /// If false, the messages have no fields of streams.
  bool streams = true;
};

/// Leaves out what the page says that its channel does not have.
/// Shape: the page was read `with_reaction_state`.
inline wanted_details details_of_page(const history& x, const brief_form& brief,
                                      bool snapshots) {
  return {brief, snapshots, x.last_reaction != 0, x.has_replies,
          x.may_hide_senders};
}

/// Reads the streams, reactions and threads of `messages`, as far as the caller
/// may see them. It replaces the payloads that `wanted.brief` does not allow by
/// their previews. Errors: those of a read, and `errc::too_large` beyond
/// `limits::history_bytes_max`.
waiting<result<shown_streams>>
prepare_messages(http_call& call, const channel_key& channel,
                 std::span<stored_message> messages, wanted_details wanted);

} // namespace jindou::actors::http
