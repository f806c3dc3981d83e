#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/reports/report.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>

/// The feature tables of reports, which are in the reporter's Raft group. Each
/// name and each text is in a row that belongs to one user or channel. So the
/// erasure of a user deletes only that user's parts of a report. Times are
/// milliseconds since 1970. Every replica applies the limits in this file, so
/// they must never change.
namespace jindou::keyed {

constexpr std::size_t report_id_bytes = 32;

/// The part of a report that names nobody.
struct report_row {
  static constexpr std::uint64_t day_ms = 86'400'000;
  static constexpr std::uint64_t kept_after_closing_ms = 30 * day_ms;
  /// The last hour of the 90 days is left for the erasure from the disk.
  static constexpr std::uint64_t kept_ms_max = 90 * day_ms - 3'600'000;

  std::string id;
  report_kind kind = report_kind::message;
  report_reason reason = report_reason::other;
  jindou::message_id message_id = 0;
  message_seq seq = 0;
  /// When the evidence was copied.
  std::uint64_t copied = 0;
  /// When the report was last filed or reopened, and that `change_number`.
  std::uint64_t opened = 0;
  std::uint64_t event = 0;
  report_state state = report_state::open;
  std::uint64_t closed = 0;
  report_actions actions = 0;

  /// Returns the time at which the report is deleted.
  std::uint64_t expires() const {
    const auto latest = copied + kept_ms_max;
    return state == report_state::open
             ? latest
             : std::min(latest, closed + kept_after_closing_ms);
  }

  static constexpr declaration declared{
    .id = feature_table(29),
    .name = "report",
    .key_columns = 1,
    .owned_by = owner::group,
    .level = fourth_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"report_id", content::plain, 0, report_id_bytes}, x.id);
    f({.name = "kind", .most = 2}, x.kind);
    f({.name = "reason", .most = 6}, x.reason);
    f({"message_id"}, x.message_id);
    f({"seq"}, x.seq);
    f({"copied_at"}, x.copied);
    f({"opened_at"}, x.opened);
    f({"event"}, x.event);
    f({.name = "state", .most = 1}, x.state);
    f({"closed_at"}, x.closed);
    f({"actions"}, x.actions);
  }
};

/// The orders in which reports are read. The values are written to disk.
enum class report_list : std::uint8_t {
  /// The reports with one state, by `report_row::opened`.
  open,
  closed,
  /// All reports by `report_row::expires`.
  expiring,
  /// All reports by `report_row::event`, for the webhook `report.created`.
  events,
};

/// The place of a report in one of these orders.
struct report_list_row {
  report_list list = report_list::open;
  std::uint64_t position = 0;
  std::string id = {};

  static constexpr declaration declared{
    .id = feature_table(30),
    .name = "report_list",
    .key_columns = 3,
    .owned_by = owner::group,
    .level = fourth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({.name = "list", .most = 3}, x.list);
    f({"position"}, x.position);
    f({"report_id", content::plain, 0, report_id_bytes}, x.id);
  }
};

/// What the reporter has said. It is the only part that an export has.
struct filed_report_row {
  std::string id;
  std::string uid = {};
  /// One of `report_reason_names`.
  std::string reason = {};
  std::string note = {};
  std::uint64_t time = 0;

  static constexpr declaration declared{
    .id = feature_table(31),
    .name = "filed_report",
    .key_columns = 1,
    .owned_by = owner::group,
    .level = fourth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"report_id", content::plain, 0, report_id_bytes}, x.id);
    f({"uid", content::uid}, x.uid);
    f({"reason", content::plain, 0, 32}, x.reason);
    f({"note", content::user_text, 0, report_note_bytes_max}, x.note);
    f({"updated_at", content::change_time}, x.time);
  }
};

/// Says what a `report_part_row` holds. The values are written to disk.
enum class report_place : std::uint8_t {
  chat,
  target,
  moderator_note,
  /// The evidence begins here, with the target's profile.
  name,
  logo,
  extra,
  message,
  /// The five earlier messages have the places from here on, oldest first.
  first_earlier,
  last_earlier = first_earlier + 4,
};

/// A name or a text of a report. The reported user must learn nothing of it,
/// so no export has this row.
struct report_part_row {
  static constexpr std::size_t text_bytes_max = 8'192;
  static constexpr std::size_t file_keys_bytes_max = 1'100;

  report_place place = report_place::chat;
  /// The author of a message.
  std::string uid = {};
  /// The chat, or the target to which the text belongs.
  channel_key channel = {};
  std::string text = {};
  /// The keys of files, each followed by a space.
  std::string file_keys = {};
  /// The other members describe a message.
  jindou::message_id message_id = 0;
  message_seq seq = 0;
  std::uint64_t time = 0;
  bool is_recalled = false;
  bool is_cut = false;
  /// The rule of `report_put` fills this in.
  std::string id = {};

  static constexpr declaration declared{
    .id = feature_table(32),
    .name = "report_part",
    .key_columns = 2,
    .owned_by = owner::group,
    .level = fourth_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    constexpr auto last
      = static_cast<std::uint64_t>(report_place::last_earlier);
    f({"report_id", content::plain, 0, report_id_bytes}, x.id);
    f({.name = "place", .most = last}, x.place);
    f({"uid", content::other_uid}, x.uid);
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"body", content::user_text, 0, text_bytes_max}, x.text);
    f({"file_keys", content::user_text, 0, file_keys_bytes_max}, x.file_keys);
    f({"message_id"}, x.message_id);
    f({"seq"}, x.seq);
    f({"sent_at"}, x.time);
    f({"recalled"}, x.is_recalled);
    f({"truncated"}, x.is_cut);
  }

  /// The layout in the command `report_put`.
  static void fields(auto& x, auto& f) {
    f.up_to(x.place, report_place::last_earlier).name(x.uid).channel(x.channel);
    f.value(x.text).name(x.file_keys).number(x.message_id).number(x.seq);
    f.number(x.time).flag(x.is_recalled).flag(x.is_cut);
  }

  bool operator==(const report_part_row&) const = default;
};

/// The reports that a user has filed on the last day with a report.
struct daily_reports_row {
  std::string uid;
  /// Units: days since 1970, in UTC.
  std::uint64_t day = 0;
  std::uint64_t reports = 0;
  std::uint64_t blocks = 0;

  /// Counts a report at `time`. Returns false if it exceeds the limit.
  bool charge(report_reason reason, std::uint64_t time);

  static constexpr declaration declared{
    .id = feature_table(33),
    .name = "daily_reports",
    .key_columns = 1,
    .owned_by = owner::user,
    .level = fourth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"day"}, x.day);
    f({"reports"}, x.reports);
    f({"blocks"}, x.blocks);
  }
};

} // namespace jindou::keyed
