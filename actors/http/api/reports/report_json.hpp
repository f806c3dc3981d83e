#pragma once

#include "actors/node_api/reports/report_queue.hpp"

#include <cstdint>
#include <string>
#include <vector>

/// The JSON of reports, for the manager API and the console. Pure.
namespace jindou::actors::http {

/// Returns a report without evidence, as the list and the webhook have it.
std::string report_entry_json(const report& x);

/// Returns the response of `/report/list`.
std::string report_page_json(const report_page& x);

/// Returns the response of `/report/get`, with addresses for the files.
/// Shape: `now_ms` is `node_port::external_ms`.
std::string report_json(const report& x, const option_sections::files& files,
                        std::int64_t now_ms);

/// Returns the response of `/report/resolve`.
std::string resolved_reports_json(const std::vector<resolved_report>& all);

/// Returns an address that is valid for an hour, or "" without a bucket.
/// Shape: `key` is one of the `file_keys` of some evidence.
std::string evidence_url(const std::string& key,
                         const option_sections::files& files,
                         std::int64_t now_ms);

} // namespace jindou::actors::http
