#pragma once

#include "messages/chat/reports/report_queries.hpp"
#include "storage/state/state.hpp"

#include <optional>

/// Responds to the queries for reports.
namespace jindou::storage {

result<listed_reports> view_of(const fetch_report_list& what, state& of);
result<std::optional<stored_report>> view_of(const fetch_report& what,
                                             state& of);

} // namespace jindou::storage
