#pragma once

#include "actors/http/api/edits/edit_requests.hpp"
#include "actors/http/api/edits/message_extras.hpp"
#include "actors/http/api/edits/update_feed.hpp"
#include "actors/http/api/http_call.hpp"

#include <string>

/// The actions that edit and delete messages and that read the update feed.
/// Each returns the JSON of its response. A change is then visible on all
/// nodes. The demo page can use them too.
namespace jindou::actors::http {

/// The action of /message/update.
waiting<result<std::string, edit_error>> edit_message(http_call& call,
                                                      edit_request request);

/// The action of /channel/messageupdates.
waiting<result<std::string, edit_error>> read_feed(http_call& call,
                                                   feed_request request);

/// The action of /message/delete.
waiting<result<std::string, bad_request>>
delete_messages(http_call& call, delete_request request);

/// The action of /message/extra/sync.
waiting<result<std::string, edit_error>> read_extras(http_call& call,
                                                     extras_request request);

} // namespace jindou::actors::http
