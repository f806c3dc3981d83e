#pragma once

#include "messages/chat/reports/report_tables.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

/// The tables of feature level 5 that keep an offender from deciding what a
/// moderator sees. Every replica applies the limits in this file, so they must
/// never change.
namespace jindou::keyed {

/// A part of the evidence that one *filing* of a report has copied. The filings
/// count from 1, and none replaces another. Evidence from before feature level
/// 5 is in `report_part_row`, and counts as filing 0.
struct report_copy_row : report_part_row {
  /// A report takes no further evidence while it has so many filings.
  static constexpr std::size_t filings_max = 8;
  static constexpr std::size_t shown_text_bytes_max = 65'536;

  /// The text that users see, if `text` is only the beginning of the payload.
  std::string shown_text = {};
  /// When the message was recalled or last edited, or 0.
  std::uint64_t changed = 0;
  /// The rule of `report_file` fills these in. The filing is 0 for the place
  /// `target`, whose `uid` is the creator of a reported group.
  std::uint32_t filing = 0;
  std::uint64_t copied = 0;

  static constexpr declaration declared{
    .id = feature_table(45),
    .name = "report_copy",
    .key_columns = 3,
    .owned_by = owner::group,
    .level = fifth_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    constexpr auto last
      = static_cast<std::uint64_t>(report_place::last_earlier);
    constexpr auto of_user = content::user_text;
    f({"report_id", content::plain, 0, report_id_bytes}, x.id);
    f({"filing"}, x.filing);
    f({.name = "place", .most = last}, x.place);
    f({"copied_at"}, x.copied);
    f({"uid", content::other_uid}, x.uid);
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"body", of_user, 0, text_bytes_max}, x.text);
    f({"shown_text", of_user, 0, shown_text_bytes_max}, x.shown_text);
    f({"file_keys", of_user, 0, file_keys_bytes_max}, x.file_keys);
    f({"message_id"}, x.message_id);
    f({"seq"}, x.seq);
    f({"sent_at"}, x.time);
    f({"changed_at"}, x.changed);
    f({"recalled"}, x.is_recalled);
    f({"truncated"}, x.is_cut);
  }

  /// The layout in the command `report_file`.
  static void fields(auto& x, auto& f) {
    report_part_row::fields(x, f);
    f.value(x.shown_text).number(x.changed);
  }

  bool operator==(const report_copy_row&) const = default;
};

/// An erased user whom an open report still names. When the report is closed or
/// expires, it loses the user's name, texts and files.
struct kept_subject_row {
  std::string id;
  std::string uid = {};

  static constexpr declaration declared{
    .id = feature_table(46),
    .name = "kept_subject",
    .key_columns = 2,
    .owned_by = owner::group,
    .level = fifth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"report_id", content::plain, 0, report_id_bytes}, x.id);
    f({"uid", content::other_uid}, x.uid);
  }
};

/// The user who has created a user group. The role of the owner can be passed
/// on.
struct group_creator_row {
  channel_key channel;
  std::string uid = {};

  static constexpr declaration declared{
    .id = feature_table(47),
    .name = "group_creator",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = fifth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"uid", content::uid}, x.uid);
  }
};

/// Replaces the `removed_member_row` of a user who was erased with `keep_ban`.
struct kept_removal_row {
  channel_key channel;
  /// The `erasure_key` of the uid.
  std::string user_hash = {};

  static constexpr declaration declared{
    .id = feature_table(48),
    .name = "kept_removal",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = fifth_feature_level,
    .rows_per_owner_max = 1'000,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"user_hash", content::plain, 0, 32}, x.user_hash);
  }
};

} // namespace jindou::keyed
