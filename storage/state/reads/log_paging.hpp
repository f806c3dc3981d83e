#pragma once

#include "messages/log/queries/log_page.hpp"
#include "storage/state/applier/served_replicas.hpp"

/// Reads stored messages in log order, one page at a time, for the webhooks.
/// The applier first locates the rows, a reader actor reads them, and the
/// applier then turns them into messages. If a Raft group cannot be read, its
/// cursor stays where it is, and the request still succeeds.
namespace jindou::storage {

/// Where a step continues that has lacked the lock of a group. The groups keep
/// their order, because the first ones can fill the page.
struct paging_place {
  /// The first cursor or row that is not done.
  std::size_t next = 0;
  std::size_t blocks = 0;
};

/// Finds where the next messages of each Raft group are stored. Each group has
/// a cursor in `x` that says where to start, and the cursor is advanced past
/// the messages found.
void locate_page(served_replicas& replicas, log_page_request& x,
                 paging_place& at);

/// Turns the rows that were read into messages. This needs the applier's state,
/// because a log record does not contain the sequence number and may identify
/// its channel only by number.
void name_page(served_replicas& replicas, log_page_request& x,
               paging_place& at);

} // namespace jindou::storage
