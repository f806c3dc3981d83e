#pragma once

#include "actors/chat/reports/report_queue.hpp"

#include <functional>
#include <string>
#include <vector>

/// The JSON of reports, for the manager API and the console. Pure.
namespace jindou::actors::http {

/// Returns a report without evidence, as the list and the webhook have it.
std::string report_entry_json(const report& x);

/// Returns the response of `/report/list`.
std::string report_page_json(const report_page& x);

/// Returns the address of a file, or "" if files are off.
using evidence_url_fun = std::function<std::string(const std::string& key)>;

/// Returns the response of `/report/get`, with addresses for the files.
std::string report_json(const report& x, const evidence_url_fun& url_of);

/// Returns the response of `/report/resolve`.
std::string resolved_reports_json(const std::vector<resolved_report>& all);

} // namespace jindou::actors::http
