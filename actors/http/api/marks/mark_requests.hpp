#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/marks/mark_queries.hpp"
#include "messages/marks/marks_put.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

/// The requests for read and delivery marks, and their effects. Pure.
namespace jindou::actors::http {

/// The mark of one chat, as the user has sent it.
struct asked_mark {
  channel_key named;
  /// The stored id. It is empty if the name cannot be that of a user's chat.
  channel_key channel;
  message_seq read_seq = 0;
  /// It is at least `read_seq`.
  message_seq delivered_seq = 0;
};

/// POST /message/readed.
struct marks_request {
  static constexpr std::size_t marks_max = 100;

  std::string uid;
  std::vector<asked_mark> marks = {};
  /// False if the request names one chat without `channels`.
  bool is_list = false;
};

marks_request parse_marks(json_fields& x);

/// Returns the change of the user's conversation, unless there is none.
std::optional<command::conversation_mark>
conversation_mark_of(const std::string& uid, const asked_mark& x,
                     const mark_facts& facts);

/// Returns the change of the user's receipt, unless there is none.
std::optional<command::receipt_mark> receipt_mark_of(const std::string& uid,
                                                     const asked_mark& x,
                                                     const mark_facts& facts);

/// POST /channel/receipts. Returns the stored id, or a foreign chat.
channel_key parse_receipts(json_fields& x);

} // namespace jindou::actors::http
