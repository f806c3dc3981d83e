#pragma once

#include "actors/chat/conversations/unread.hpp"
#include "actors/chat/history/api/brief_form.hpp"
#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/json/json_body.hpp"
#include "messages/basics/ids.hpp"
#include "messages/pools/history.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// What a client shows of its conversations: the rules of v2 for what is
/// unread. Pure.
namespace jindou::actors::http {

/// POST /conversation/sync.
struct conversation_sync_request {
  std::string uid;
  /// What the client has seen of the newest conversation; 0: it does not say.
  /// Units: ns since 1970.
  std::int64_t version = 0;
  /// Only messages that the user has not read.
  bool only_new = false;
  /// The same, and only conversations in which something is unread.
  bool only_unread = false;
  /// With `only_unread`, it also finds the chats that are marked as unread.
  bool with_counts = false;
  /// The newest messages of each conversation; 0: no conversations at all.
  std::uint32_t msg_count = 0;
  /// The last seq that the client has of channels, by the names that it is
  /// shown.
  std::map<channel_key, message_seq> known;
  /// They are of a store that was restored since, and say nothing.
  bool outdated = false;
  /// Types of channels that are left out unless they are `known`.
  std::vector<std::uint8_t> excluded;
  /// From 1; 0: all.
  std::size_t page = 0;
  std::size_t page_size = 0;
  /// Overrides the option `http.peer-channel-id`.
  std::optional<bool> peer_channel_id = {};
  /// If it has a value, the call is a catch-up. "" begins the first one.
  std::optional<std::string> cursor = {};
  brief_form brief = {};
  /// A label list, which each chat must have. A catch-up has none, because it
  /// must also name the chats that have lost a label.
  std::string labels = {};
};

conversation_sync_request parse_conversation_sync(json_fields& x);

/// POST /conversation/syncByChannels.
struct conversations_asked {
  std::string uid;
  std::vector<channel_key> channels;
  std::uint32_t msg_count = 0;
  /// Overrides the option `http.peer-channel-id`.
  std::optional<bool> peer_channel_id = {};
};

conversations_asked parse_conversations_asked(json_fields& x);

/// POST /conversations/clearUnread, setUnread and delete.
struct conversation_request {
  std::string uid;
  channel_key channel;
  std::int64_t unread = 0;
};

conversation_request parse_conversation_request(json_fields& x);

/// How far the user has read when `unread` messages are to be left of `last`.
/// 0: nothing changes.
message_seq read_to_leave(std::int64_t unread, message_seq last);

/// The other end of a person channel; all others as they are stored.
std::string_view shown_to(std::string_view uid, const channel_key& channel);

/// Which messages are shown: the newest `count` behind `after`.
struct recent_messages {
  message_seq after = 0;
  std::uint32_t count = 0;
  /// If true, a one-to-one chat is named after the user's peer in them.
  bool peer_channel_id = false;
  id_form ids = id_form::number;
  brief_form brief = {};
};

/// Says whether a client is told nothing of this conversation.
bool is_left_out(const conversation_view& x,
                 const conversation_sync_request& by);

/// The seq behind which messages are shown. Whoever has seen more than there is
/// has it of a store that was restored since.
/// Shape: `last` is the last seq of the channel.
message_seq shown_after(const conversation_sync_request& by,
                        const conversation_view& of, message_seq last);

/// True if the newest message is not shown only because `last_msg_seqs` covers
/// it. It must then be shown if it was edited.
bool covers_newest(const conversation_sync_request& by,
                   const conversation_view& of, const channel_end& end);

/// One element of the answers.
/// Shape: `found` was read by `deciding_range`.
std::string conversation_json(std::string_view uid, const conversation_view& of,
                              const history& found, recent_messages show,
                              const shown_streams& streams = {});

/// Answer of /conversation/channels.
std::string channels_json(const std::vector<conversation_view>& all);

} // namespace jindou::actors::http
