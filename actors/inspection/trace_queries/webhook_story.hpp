#pragma once

#include "actors/basics/recording/skipped_messages.hpp"
#include "actors/inspection/table.hpp"
#include "messages/basics/ids.hpp"

/// The part of `why` that is about `msg.notify`. Pure.
namespace jindou::actors::inspection {

/// Adds facts and a note if the back end has not accepted the message `seq`.
/// Shape: `of` answers a request with the id and the channel of that message.
void add_webhook_story(table& to, const skipped_report& of, message_seq seq);

/// Copies that part of another node's response, unless `to` has its own. Only
/// the leader of a Raft group knows what it retries.
void adopt_webhook_story(table& to, const table& from);

} // namespace jindou::actors::inspection
