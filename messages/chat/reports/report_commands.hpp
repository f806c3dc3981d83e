#pragma once

#include "messages/chat/reports/evidence_tables.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

/// The commands for reports. The result's `changed` is 1 if a command has
/// changed its report.
namespace jindou::command {

/// Files a report or reopens a closed one, and counts that toward the daily
/// limit of the reporter. It does not change an open report.
/// Errors: `too_large` beyond that limit, `invalid_argument` if a text is.
struct report_put {
  static constexpr std::size_t parts_max
    = static_cast<std::size_t>(keyed::report_place::last_earlier) + 1;

  std::string id;
  std::string reporter;
  report_kind kind = report_kind::message;
  report_reason reason = report_reason::other;
  std::string note = {};
  jindou::message_id message_id = 0;
  message_seq seq = 0;
  std::vector<keyed::report_part_row> parts = {};

  static constexpr traits declared{
    .code = op{43},
    .level = 4,
    .erased = erased::always,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.id).name(x.reporter).up_to(x.kind, report_kind::group);
    f.up_to(x.reason, report_reason::blocked).name(x.note);
    f.number(x.message_id).number(x.seq).items(x.parts, parts_max);
  }

  bool operator==(const report_put&) const = default;
};

/// Like `report_put`, but adds the evidence to that of earlier filings. If the
/// report is open, it only adds evidence, and that counts toward the daily
/// limit. Shape: `report.parts` has only the chat and the target.
struct report_file {
  report_put report;
  /// The evidence is left out unless this is above the report's last filing. So
  /// two equal calls at once add it only once.
  std::uint32_t filing = 1;
  std::vector<keyed::report_copy_row> copies = {};

  static constexpr traits declared{
    .code = op{56},
    .level = 5,
    .erased = erased::always,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    report_put::fields(x.report, f);
    f.number(x.filing).items(x.copies, report_put::parts_max);
  }

  bool operator==(const report_file&) const = default;
};

/// Erases a user from a report. If the report is open and about that user or a
/// group that the user has created, it postpones that until the report is
/// closed.
struct report_erase {
  std::string id;
  std::string uid;

  static constexpr traits declared{
    .code = op{57},
    .level = 5,
    .erased = erased::always,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.id).name(x.uid);
  }

  bool operator==(const report_erase&) const = default;
};

/// Closes a report. A closed one keeps its time of closing, and gains the
/// actions. The note follows the earlier notes on a new line. Before level 10,
/// it replaces them. An unknown id has no effect.
/// Errors: `invalid_argument` if the note is too long, and `too_large` if all
///         notes together are.
struct report_close {
  std::string id;
  report_actions actions = 0;
  std::string note = {};

  static constexpr traits declared{
    .code = op{44},
    .level = 4,
    .erased = erased::always,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.id).number(x.actions).name(x.note);
  }

  bool operator==(const report_close&) const = default;
};

/// Deletes a report if it has expired at `time`, or only its oldest evidence if
/// it has newer. A user may have reopened it since the leader has looked.
struct report_expire {
  std::string id;
  /// Units: ms since 1970.
  std::uint64_t time = 0;

  static constexpr traits declared{
    .code = op{45},
    .level = 4,
    .erased = erased::always,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.id).number(x.time);
  }

  bool operator==(const report_expire&) const = default;
};

} // namespace jindou::command
