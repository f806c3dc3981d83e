#pragma once

#include "messages/chat/files/file_queries.hpp"
#include "storage/state/state.hpp"

#include <string>
#include <vector>

/// Responds to the queries for the holds of files.
namespace jindou::storage {

result<std::vector<file_hold>> view_of(const fetch_holds& what, state& of);
result<std::vector<file_hold>> view_of(const fetch_due_holds& what, state& of);
result<std::vector<keyed::file_totals_row>>
view_of(const fetch_file_totals& what, state& of);
result<std::vector<std::string>> view_of(const fetch_uids& what, state& of);

} // namespace jindou::storage
