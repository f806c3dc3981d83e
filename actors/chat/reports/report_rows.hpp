#pragma once

#include "actors/chat/reports/report.hpp"
#include "messages/chat/reports/report_commands.hpp"
#include "messages/chat/reports/report_queries.hpp"

#include <optional>
#include <string>
#include <string_view>

/// Converts between a report and its stored form. Pure.
namespace jindou::actors {

/// The numbers of messages and files, and the bytes, that the evidence has.
constexpr std::size_t earlier_messages_max = 5;
constexpr std::size_t earlier_payload_bytes_max = 1'024;
constexpr std::size_t reported_payload_bytes_max
  = keyed::report_part_row::text_bytes_max;
constexpr std::size_t earlier_text_bytes_max = 8'192;
constexpr std::size_t reported_text_bytes_max
  = keyed::report_copy_row::shown_text_bytes_max;
constexpr std::size_t files_per_message_max = 10;

/// Derives the id from the reporter, the chat and the message. A report of a
/// block has its own id, so that it does not stand in for the user's own words.
/// The id begins with `group`, which is the reporter's Raft group.
std::string report_id_of(const report& x, group_id group);

/// Returns nothing if `id` does not have the form of a report id.
std::optional<group_id> group_in_report_id(std::string_view id);

/// Returns the command that files a report.
/// Shape: `x` has evidence within the limits above, with the number of its
/// filing.
command::report_file added_filing_of(const report& x);

/// Returns the oldest copy and the additions.
std::vector<evidence_copy*> copies_in(report_evidence& x);
std::vector<const evidence_copy*> copies_in(const report_evidence& x);

/// Returns the lists of the keys that a copy has.
std::vector<std::vector<std::string>*> key_lists_in(evidence_copy& x);

/// The result has evidence if `with_evidence` is true.
report report_from(stored_report x, bool with_evidence);

} // namespace jindou::actors
