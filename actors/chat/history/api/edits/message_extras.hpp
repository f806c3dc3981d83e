#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/chat/conversations/catch_up_queries.hpp"
#include "messages/chat/history/expiry.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

/// The request and the response of /message/extra/sync. Pure.
namespace jindou::actors::http {

struct extras_request {
  /// The channel, with the id under which it is stored.
  channel_key channel;
  /// If it is not empty, this user must be allowed to read the channel.
  std::string login_uid;
  change_number after = 0;
  std::size_t limit = 0;
};

extras_request parse_extras(json_fields& x);

/// Returns the response. It leaves out the messages up to `unseen_to`, and the
/// texts of messages whose lifetime has ended.
std::string extras_json(const extras_page& page, message_seq unseen_to,
                        expiry lifetimes);

} // namespace jindou::actors::http
