#pragma once

#include "messages/chat/search/message_scan.hpp"
#include "storage/sqlite/sqlite.hpp"

#include <functional>

namespace jindou::storage {

/// Reads one page of a `message_scan`, in short read transactions. The page
/// ends when it is full, when it has the wanted id, or when `has_time` returns
/// false. Every page makes progress. Corrupt rows are skipped.
result<message_scan_page> scan_messages(connection& db, const message_scan& x,
                                        const std::function<bool()>& has_time);

} // namespace jindou::storage
