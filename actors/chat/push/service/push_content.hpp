#pragma once

#include "actors/chat/push/service/providers/push_job.hpp"
#include "actors/chat/push/service/push_work.hpp"
#include "messages/chat/streams/message_event.hpp"

#include <span>

/// Builds what a push shows. Pure.
namespace jindou::actors::device_push {

/// Returns the id under which `uid` sees a channel. For a chat of two users,
/// that is the other uid.
std::string channel_id_for(const channel_key& channel, std::string_view uid);

/// Returns the first 512 bytes of the text of a message's stream, or else of
/// the member `content` of its payload. It returns "" without both, and if
/// `search::has_json_content`.
std::string preview_of(std::string_view payload,
                       std::span<const stream_state> streams = {});

/// The same without the marks of Markdown, if the text is that of a stream or
/// if the payload has that format.
std::string plain_preview_of(std::string_view payload,
                             std::span<const stream_state> streams = {});

/// The current texts of a message. Each can be empty.
struct push_texts {
  std::string channel_name = {};
  std::string sender_name = {};
  std::string preview = {};
  std::string emoji = {};
};

/// Returns the content of a push to `uid`, without the badge. Its title and its
/// body are empty if the registration's fallback must be shown.
providers::content content_of(const push_message& x, const std::string& uid,
                              const push_texts& texts, bool is_mention = false);

} // namespace jindou::actors::device_push
