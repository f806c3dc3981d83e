#pragma once

#include "messages/log/log_page.hpp"
#include "storage/state/applier/served_replicas.hpp"

/// The applier's two steps of a `log_page_request`. A reader actor reads the
/// rows between them. If a group cannot be read, its cursor stays where it is,
/// and the request still succeeds.
namespace jindou::storage {

/// Finds the log rows of the messages after each cursor, and advances the
/// cursors past these rows.
void locate_page(served_replicas& replicas, log_page_request& x);

/// Turns the rows that were read into messages. This needs the applier's state,
/// because a log record does not contain the sequence number and may identify
/// its channel only by number.
void name_page(served_replicas& replicas, log_page_request& x);

} // namespace jindou::storage
