#pragma once

#include "messages/basics/reply.hpp"
#include "messages/chat/reports/evidence_tables.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// The queries for the reports of one Raft group.
namespace jindou {

/// What the queue is filtered and sorted by. An erased user has an empty uid.
struct report_summary {
  std::string id;
  /// Units: ms since 1970.
  std::uint64_t opened = 0;
  report_kind kind = report_kind::message;
  report_reason reason = report_reason::other;
  std::string reporter = {};
  channel_key target = {};
};

struct listed_reports {
  std::vector<keyed::report_list_row> rows;
  /// The last log index that the group had applied.
  std::uint64_t applied = 0;
  /// One for each row, if the query has asked for them.
  std::vector<report_summary> summaries = {};
};

/// Asks for the first `limit` rows that follow `after` in its list.
struct fetch_report_list {
  /// The response has at most so many rows, whatever `limit` is.
  static constexpr std::size_t rows_max = 1'000;

  group_id group = 0;
  keyed::report_list_row after;
  std::size_t limit = 0;
  reply_ptr<listed_reports> answer;
  bool with_summaries = false;
};

/// The rows of one report, as far as no erasure has deleted them.
struct stored_report {
  keyed::report_row head;
  keyed::filed_report_row filed = {};
  /// In the order of their places.
  std::vector<keyed::report_part_row> parts = {};
  /// In the order of their filings and places.
  std::vector<keyed::report_copy_row> copies = {};
  /// True if the target or the creator is erased, and the report keeps the uid.
  bool has_erased_subject = false;
};

struct fetch_report {
  group_id group = 0;
  std::string id;
  bool with_evidence = false;
  reply_ptr<std::optional<stored_report>> answer;
};

inline data_owner owner_of(const fetch_report_list& x) {
  return data_owner::group(x.group);
}

inline data_owner owner_of(const fetch_report& x) {
  return data_owner::group(x.group);
}

} // namespace jindou
