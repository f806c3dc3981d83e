#pragma once

#include <cstdint>
#include <string_view>

namespace jindou {

/// What can go wrong, for all rooms. Says what is the case, not what to do.
/// Never renumber: the values travel between nodes.
enum class errc : std::uint8_t {
  none = 0,

  // -- the protocol ----------------------------------------------------------
  /// The bytes are not a frame.
  malformed = 10,
  /// A frame, string or list is longer than its limit.
  too_large,
  /// The msgKey differs or the payload cannot be decrypted.
  bad_payload,
  /// The client key of a CONNECT is missing or no X25519 key.
  bad_client_key,
  /// Token, manager token or device record do not match.
  auth_failed,
  /// The channel type or request is not known.
  unsupported = 15,
  /// A client's payload is a forbidden command, or is not strict JSON.
  forbidden_payload,

  // -- permission
  // --------------------------------------------------------------
  /// The channel or the user is banned.
  banned = 20,
  /// The sender may not send anywhere.
  send_banned,
  /// The channel has been disbanded.
  disbanded,
  /// The sender stands on the deny list.
  denied,
  /// The sender is not on the allow list.
  not_allowed,
  /// The sender is no subscriber of the channel.
  not_subscribed = 25,
  /// A request names nothing that exists.
  not_found,
  /// A request has a missing or wrong field.
  invalid_argument,
  /// The back end was asked and has refused the message.
  vetoed,
  /// An edit expects another version than the message has.
  version_conflict,
  /// The id of an edit was used before, with another version or payload.
  request_reused = 30,
  /// The user has reached `rates.new-contacts-per-day`.
  too_many_contacts,
  /// The back end has frozen the group, so no user can change it.
  frozen,
  /// Only the node creates and changes the notes of a ticket.
  reserved_for_notes,
  /// No user can edit or remove a message of the group.
  final_messages,

  // -- the pools
  // -----------------------------------------------------------------
  /// A bounded queue is full.
  busy = 40,
  /// The actor ended before it answered.
  lost,
  /// A handler threw twice; the event is in the quarantine table.
  quarantined,
  /// The node is stopping.
  stopping,
  /// A sender passes its rate limit.
  rate_limited,
  /// The erasure of the group has not freed its id yet.
  group_erasing = 45,
  /// The group has slow mode, or all its senders together are too fast.
  slow_mode,

  // -- what a client may send -------------------------------------------------
  /// The HTTP API could not name the channel, or a text is not UTF-8.
  bad_name = 50,
  /// Clients may not send to this kind of channel.
  forbidden_channel,
  /// The payload exceeds `moderation.payload-bytes-max`.
  payload_too_large,
  /// Only the back end may send this type of payload.
  reserved_type,
  /// A field of the payload has a shape that the SDKs do not expect.
  bad_shape,
  /// The text matches the word list.
  forbidden_word = 55,
  /// The sender may not mention all members.
  forbidden_mention,
  /// The user has `moderation.user-connections-max` connections.
  too_many_connections,

  // -- consensus and store
  // -------------------------------------------------------
  /// Another node leads this group.
  not_leader = 60,
  /// No leader, or the store refuses work.
  unavailable,
  /// Handed to a leader, outcome not known: retry with the same number.
  unknown,
  /// A stored record is damaged.
  corrupt,
  /// The disk failed; the process ends.
  disk_failed,
  /// The command needs a feature level that `upgrade finalize` enables.
  needs_upgrade = 65,
  /// The disk of this node, or the disks of a majority, have too little space.
  disk_full,
};

/// Returns the name of `e` as it is written above.
std::string_view to_string(errc e);

/// Says whether the same request may succeed later without being changed.
bool retryable(errc e);

/// Says whether `e` is a fault of the node, rather than a refusal by a rule or
/// a bound. Only faults count as errors of a handler.
bool is_fault(errc e);

} // namespace jindou
