#pragma once

#include "actors/chat/history/api/edits/edit_requests.hpp"
#include "actors/chat/history/api/edits/message_extras.hpp"
#include "actors/chat/history/api/edits/update_feed.hpp"
#include "actors/http/api/steps.hpp"

#include <string>

/// The actions that delete messages and that read the update feed.
/// Each returns the JSON of its response. A change is then visible on all
/// nodes.
namespace jindou::actors::http {

/// The action of /channel/messageupdates.
json_response read_feed(http_call& call, feed_request request);

/// The action of /message/delete.
json_response delete_messages(http_call& call, delete_request request);

/// The action of /message/extra/sync.
json_response read_extras(http_call& call, extras_request request);

} // namespace jindou::actors::http
