#pragma once

#include "messages/search/search_port.hpp"
#include "storage/search/index_file.hpp"

#include <cstdint>
#include <functional>
#include <optional>

namespace jindou::storage {

/// Reads all rows of the query's channels, counts the matches and selects the
/// page. Returns nothing if `must_end`, which it calls often, returns true.
/// Units: `now` is in ms since 1970.
/// Errors: see `index_file::failure`.
std::optional<text_hits> scan_index(index_file& file, const text_query& query,
                                    std::uint64_t now,
                                    const std::function<bool()>& must_end);

} // namespace jindou::storage
