#pragma once

#include "messages/log/log_page.hpp"
#include "storage/state/applier/served_replicas.hpp"

/// The applier's part of a `log_page_request`, before and behind the reader's.
/// A group that cannot be read costs its cursor, not the page.
namespace jindou::storage {

/// Finds the rows of messages behind the cursors, and moves these past them.
void locate_page(served_replicas& replicas, log_page_request& x);

/// Makes messages of the rows that were read: a record names neither its
/// channel nor its seq.
void name_page(served_replicas& replicas, log_page_request& x);

} // namespace jindou::storage
