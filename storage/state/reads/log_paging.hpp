#pragma once

#include "messages/log/queries/log_page.hpp"
#include "storage/state/applier/served_replicas.hpp"

/// Reads stored messages in log order, one page at a time, for the webhooks.
/// The applier first locates the rows, a reader actor reads them, and the
/// applier then turns them into messages. If a Raft group cannot be read, its
/// cursor stays where it is, and the request still succeeds.
namespace jindou::storage {

/// Finds where the next messages of each Raft group are stored. Each group has
/// a cursor in `x` that says where to start, and the cursor is advanced past
/// the messages found.
void locate_page(served_replicas& replicas, log_page_request& x);

/// Turns the rows that were read into messages. This needs the applier's state,
/// because a log record does not contain the sequence number and may identify
/// its channel only by number. `next` is the first row that is not done, where
/// a blocked query continues.
void name_page(served_replicas& replicas, log_page_request& x,
               std::size_t& next);

} // namespace jindou::storage
