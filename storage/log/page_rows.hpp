#pragma once

#include "messages/log/log_page.hpp"
#include "storage/log/reader.hpp"

namespace jindou::storage {

/// Fetches the records of a page, and shortens it if they are large: to half a
/// MiB, so that its JSON passes the 1 MiB that proxies take, or to one message.
result<void> read_page_rows(reader& from, log_page_request& x);

} // namespace jindou::storage
