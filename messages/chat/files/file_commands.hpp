#pragma once

#include "messages/chat/files/file_tables.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// The commands for the holds of files. Messages, profiles and reports only add
/// uses to a hold that exists. So a key that a user merely names gives nothing.
namespace jindou::command {

/// Makes or revives a hold, for an upload or from a live hold of another
/// holder. Shape: it enters the log at most `hold_write_time` after the read of
/// that
///        other hold began.
/// Errors: `not_allowed` if the hold is revoked, `invalid_argument` if the key
///         is not managed.
struct hold_put {
  keyed::hold_id id;
  std::uint64_t size = 0;
  /// See `file_hold_row::added_by`.
  std::string added_by = {};
  /// If it is false, the hold becomes permanent.
  bool is_tracked = true;
  bool is_upload = false;

  static constexpr traits declared{
    .code = op{53},
    .level = 5,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    keyed::hold_id::fields(x.id, f);
    f.number(x.size).name(x.added_by).flag(x.is_tracked).flag(x.is_upload);
  }

  bool operator==(const hold_put&) const = default;
};

/// A command names at most so many holds. They change about 400 rows.
constexpr std::size_t holds_per_command_max = 128;

/// Revokes holds. The result's `changed` counts those that it has changed.
struct holds_revoke {
  std::vector<keyed::hold_id> ids;
  /// An erasure leaves the current logo of a group alone. From feature level 6
  /// on, it does so only in the group for which the file was uploaded.
  bool is_erasure = false;
  /// If it is not empty, only the files that the user with this hash has
  /// uploaded or brought to the holder are revoked.
  std::string only_from = {};

  static constexpr traits declared{
    .code = op{54},
    .level = 5,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.items(x.ids, holds_per_command_max).flag(x.is_erasure).name(x.only_from);
  }

  bool operator==(const holds_revoke&) const = default;
};

/// What the sweeper has found out about a hold. The values are written to disk.
enum class sweep_result : std::uint8_t {
  /// An unsent hold was not used in time.
  unused,
  /// A released hold has waited long enough.
  expired,
  /// Another hold keeps the file of a dead hold.
  file_kept,
  /// The deletion has failed, so the hold moves to the end of the queue.
  postponed,
  file_deleted,
  /// The same for one hold of each file, which counts it in `file_totals_row`.
  file_deleted_and_counted,
};

struct swept_hold {
  keyed::hold_id id;
  /// The hold is left alone if it no longer has this `file_hold_row::version`.
  std::uint64_t version = 0;
  sweep_result result = sweep_result::unused;

  static void fields(auto& x, auto& f) {
    keyed::hold_id::fields(x.id, f);
    f.number(x.version).up_to(x.result, sweep_result::file_deleted_and_counted);
  }

  bool operator==(const swept_hold&) const = default;
};

/// Moves holds to their next phases. The result's `changed` counts them.
/// Without any, it only makes sure that all earlier entries of the log are
/// decided.
struct holds_sweep {
  std::vector<swept_hold> holds = {};

  static constexpr traits declared{
    .code = op{55},
    .level = 5,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.items(x.holds, holds_per_command_max);
  }

  bool operator==(const holds_sweep&) const = default;
};

/// A Raft group that has holds gets a control value with this name when it
/// reaches feature level 6. The sweeper drops it after its `uses_recount`s.
constexpr std::string_view recount_request_name = "file-uses-recount";

/// Adds the uses that a message from before feature level 6 lacks. It does
/// nothing if the message has ended, or no longer has this version.
struct uses_recount {
  std::uint32_t chan_no = 0;
  message_seq seq = 0;
  std::uint32_t version = 0;
  /// The `user_hash_of` the sender.
  std::string sender = {};
  bool is_from_back_end = false;
  /// The `managed_key_list_of` its payload.
  std::string keys = {};

  static constexpr traits declared{
    .code = op{62},
    .level = 6,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.number(x.chan_no).number(x.seq).number(x.version).name(x.sender);
    f.flag(x.is_from_back_end).value(x.keys);
  }

  bool operator==(const uses_recount&) const = default;
};

} // namespace jindou::command
