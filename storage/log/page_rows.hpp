#pragma once

#include "messages/log/queries/log_page.hpp"
#include "storage/log/readers/reader.hpp"

namespace jindou::storage {

/// Reads the log records for the rows of a page. If they exceed 512 KiB, it
/// shortens the page until they fit or only one message is left. This keeps the
/// page's JSON under the 1 MiB body limit that is common in proxies.
result<void> read_page_rows(reader& from, log_page_request& x);

} // namespace jindou::storage
