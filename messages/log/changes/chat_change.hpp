#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/marks/receipt.hpp"

#include <compare>
#include <cstdint>
#include <string>
#include <vector>

namespace jindou {

/// An applied change of a chat, of which connected devices get a notice.
struct chat_change {
  enum class kind : std::uint8_t {
    /// A message was edited or has ended, or its stream has finished.
    extras,
    /// It concerns the senders of the messages that `raised` has passed.
    receipts,
    /// The channel (uid, person) stands for the profile of that user. With a
    /// `uid`, that user has gained or lost the notes of the group, or a request
    /// to join it has ended.
    profile,
    members,
    reactions,
    pins,
    /// The remaining kinds concern only the user `uid`. This one says that the
    /// user may have been removed from the subscribers.
    removal,
    settings,
    /// The user has read or deleted the conversation.
    reading,
    /// A group has entered or left the user's conversations.
    listing,
    /// The deny list of the channel (uid, person) has changed.
    blocks,
    /// The user's own bans have changed.
    bans,
    /// The user has entered or left the allow list of the person `channel`.
    allowed,
    /// The user has entered or left the deny list of a group.
    denied,
  };

  chat_change::kind what = kind::extras;
  /// The stored id.
  channel_key channel;
  /// Empty if the change concerns all readers of the channel.
  std::string uid = {};
  std::vector<raised_receipt> raised = {};
  /// For `reactions`: the channel's reaction number before the change.
  std::uint32_t reactions_after = 0;
  /// For `reading`: the user has read or deleted the messages up to this one.
  message_seq read_to = 0;

  friend auto operator<=>(const chat_change&, const chat_change&) = default;
};

/// Learns of the changes that this node applies, after the channel actors have
/// been notified of them. The calls run on the applier's thread and must not
/// block. A new message is no such change.
class chat_change_listener {
public:
  virtual ~chat_change_listener() = default;

  virtual void on_changes(std::vector<chat_change> all) = 0;
};

} // namespace jindou
