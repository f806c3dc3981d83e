#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <compare>
#include <cstddef>
#include <cstdint>
#include <string>

/// The feature tables of files. A *hold* says that a chat, a profile or a
/// report needs the file with a managed key. It lies in the Raft group of that
/// holder, so it changes in the same log entry as the holder. See
/// docs/adr/0017-file-holds.md.
///
/// The rows name users and channels only by hashes. With a name, an erasure
/// would delete the row and leave the file. Times are the `log_time` of an
/// entry.
namespace jindou::keyed {

/// The values of the enumerations in this file are written to disk.
enum class holder_kind : std::uint8_t {
  chat,
  user_profile,
  channel_profile,
  report,
};

struct file_holder {
  static constexpr std::size_t id_bytes = 32;

  holder_kind kind = holder_kind::chat;
  /// The id of a report, or the `channel_hash_of` a chat or a profile.
  std::string id = {};

  /// Shape: `channel` has its stored id.
  static file_holder of_chat(const channel_key& channel);
  static file_holder of_profile(const channel_key& channel);

  auto operator<=>(const file_holder&) const = default;
};

/// Names one hold within a Raft group.
struct hold_id {
  std::string key = {};
  file_holder holder = {};

  static void fields(auto& x, auto& f) {
    f.name(x.key).up_to(x.holder.kind, holder_kind::report).name(x.holder.id);
  }

  static constexpr void columns(auto& x, auto&& f) {
    f({"file_key", content::plain, 0, 128}, x.key);
    f({.name = "holder_kind", .most = 3}, x.holder.kind);
    f({"holder", content::plain, 0, file_holder::id_bytes}, x.holder.id);
  }

  auto operator<=>(const hold_id&) const = default;
};

enum class hold_phase : std::uint8_t {
  /// It waits for the message, the logo or the report for which it was made.
  unsent,
  /// It has a use, or is permanent.
  used,
  /// It gives no address, but still keeps the file.
  released,
  /// It no longer keeps the file. The sweeper must look for other holds.
  dead,
  /// It is revoked, and another hold keeps the file. It stays, so that nobody
  /// can forward the file to this holder again.
  barred,
  /// The file is deleted. An upload can still arrive, so it is deleted again.
  deleted,
};

/// Nothing revives a revoked hold. The file of an erased user has no delay.
enum class revocation : std::uint8_t { none, revoked, erased };

struct file_hold_row {
  /// An upload begins within minutes, and a slow one can take hours.
  static constexpr std::uint64_t upload_ms_max = 86'400'000;

  hold_id id;
  hold_phase phase = hold_phase::unsent;
  keyed::revocation revoked = revocation::none;
  /// The announced size of the file in bytes.
  std::uint64_t size = 0;
  /// The number of its `file_use_row`s.
  std::uint64_t uses = 0;
  /// True if the key may stand where the node cannot count it.
  bool is_permanent = false;
  /// True from an upload or a forward to the next use.
  bool awaits_use = false;
  /// The `user_hash_of` the user who has brought the file to the holder.
  std::string added_by = {};
  /// The number of a chat in its Raft group, from its first use on.
  std::uint32_t chan_no = 0;
  std::uint64_t created = 0;
  /// When it entered its phase.
  std::uint64_t changed = 0;
  /// The time from which the sweeper counts the wait of its phase.
  std::uint64_t waits_from = 0;
  /// The log index of its last change by anything but the sweeper.
  std::uint64_t version = 0;

  /// True if the readers of its holder get an address.
  bool is_live() const {
    return phase <= hold_phase::used;
  }

  bool keeps_file() const {
    return phase <= hold_phase::released;
  }

  static constexpr declaration declared{
    .id = feature_table(41),
    .name = "file_hold",
    .key_columns = 3,
    .owned_by = owner::group,
    .level = fifth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    hold_id::columns(x.id, f);
    f({.name = "phase", .most = 5}, x.phase);
    f({.name = "revoked", .most = 2}, x.revoked);
    f({"size"}, x.size);
    f({"uses"}, x.uses);
    f({"permanent"}, x.is_permanent);
    f({"awaits_use"}, x.awaits_use);
    f({"added_by", content::plain, 0, file_holder::id_bytes}, x.added_by);
    f({"chan_no"}, x.chan_no);
    f({"created_at"}, x.created);
    f({"changed_at"}, x.changed);
    f({"waits_from"}, x.waits_from);
    f({"version"}, x.version);
  }

  bool operator==(const file_hold_row&) const = default;
};

/// One use of a hold: by a message, by a logo, or by the evidence of a report.
struct file_use_row {
  file_holder holder;
  /// The message of a chat, the filing of a report, or 0.
  message_seq seq = 0;
  std::string key = {};

  static constexpr declaration declared{
    .id = feature_table(42),
    .name = "file_use",
    .key_columns = 4,
    .owned_by = owner::group,
    .level = fifth_feature_level,
    .goes_at = message_stage::deletion,
    .dropped = drop_method::by_function,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({.name = "holder_kind", .most = 3}, x.holder.kind);
    f({"holder", content::plain, 0, file_holder::id_bytes}, x.holder.id);
    f({"message_seq"}, x.seq);
    f({"file_key", content::plain, 0, 128}, x.key);
  }
};

/// Counts the `file_use_row`s of a key in a chat that has no live hold for it.
/// They give no address and keep no file, until the chat gets such a hold.
struct unheld_uses_row {
  std::string key = {};
  /// The `channel_hash_of` the chat.
  std::string chat = {};
  std::uint64_t uses = 0;
  std::uint32_t chan_no = 0;

  static constexpr declaration declared{
    .id = feature_table(52),
    .name = "unheld_uses",
    .key_columns = 2,
    .owned_by = owner::group,
    .level = sixth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"file_key", content::plain, 0, 128}, x.key);
    f({"holder", content::plain, 0, file_holder::id_bytes}, x.chat);
    f({"uses"}, x.uses);
    f({"chan_no"}, x.chan_no);
  }
};

/// Orders the holds for the sweeper. Used and barred ones have no row.
struct file_due_row {
  hold_phase phase = hold_phase::unsent;
  std::uint64_t waits_from = 0;
  hold_id id = {};

  static constexpr declaration declared{
    .id = feature_table(43),
    .name = "file_due",
    .key_columns = 5,
    .owned_by = owner::group,
    .level = fifth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({.name = "phase", .most = 5}, x.phase);
    f({"waits_from"}, x.waits_from);
    hold_id::columns(x.id, f);
  }
};

/// Counts the files that entered or left through the holds of one Raft group. A
/// file can leave through another group, so only the sums of all groups count.
struct file_totals_row {
  /// `hold_phase::unsent` for uploads, and `hold_phase::deleted` for deletions.
  hold_phase event = hold_phase::unsent;
  std::uint64_t files = 0;
  std::uint64_t bytes = 0;

  static constexpr declaration declared{
    .id = feature_table(44),
    .name = "file_totals",
    .key_columns = 1,
    .owned_by = owner::group,
    .level = fifth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({.name = "event", .most = 5}, x.event);
    f({"files"}, x.files);
    f({"bytes"}, x.bytes);
  }
};

} // namespace jindou::keyed
