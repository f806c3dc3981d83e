#pragma once

#include "messages/catalog/command.hpp"
#include "messages/chat/history/expiry.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "storage/chat/users/scans/removal_step.hpp"
#include "storage/chat/users/scans/user_finder.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage {

/// One round of the erasure of a user in one Raft group. It runs on the leader,
/// and only reads. It keeps no lasting state, so a new leader starts again.
class user_removal {
public:
  /// `first_round` also reads what only the first round can find.
  user_removal(scanned_store& store, group_id group, std::string uid,
               bool first_round)
      : scan_(store, group, std::move(uid), first_round),
        first_round_(first_round) {
    // nop
  }

  /// Reads only the places that a `user_finder` has found.
  /// Shape: before the first step.
  void restrict_to(user_places x) {
    scan_.restrict_to(std::move(x.channels));
    found_rows_ = std::move(x.rows);
    may_have_notes_ = x.has_notes;
  }

  /// Leaves what `kept` names. Units: `started` is that of the job.
  /// Shape: before the first step.
  void keep(erasure_exceptions kept, std::uint64_t started) {
    kept_ = kept;
    started_ = started;
  }

  /// Says which messages readers no longer see, although they are still stored.
  /// Shape: before the first step.
  void end_lifetimes(expiry x) {
    lifetimes_ = x;
  }

  bool busy() const {
    return stage_ != stage::finished;
  }

  /// Errors: errors from reading. The round must then start again.
  result<removal_step> step();

private:
  enum class stage : std::uint8_t {
    account,
    channels,
    tables,
    notes,
    finished,
  };

  bool is_full(const removal_step& x) const;
  void drop_account(removal_step& out);
  void visit_channels(removal_step& out);
  bool delete_messages(user_channel& in, removal_step& out);
  void leave_channel(const user_channel& in, removal_step& out) const;
  void drop_rows(removal_step& out);
  bool is_removed(const keyed::description& from, const row_values& row) const;
  command::any removal_of(const keyed::description& from,
                          const row_values& row) const;
  bool drop_rows_of(const keyed::description& of, removal_step& out);
  void drop_notes(removal_step& out);

  user_scan scan_;
  std::string user_hash_ = erasure_key(scan_.uid());
  bool first_round_;
  erasure_exceptions kept_;
  std::uint64_t started_ = 0;
  expiry lifetimes_;
  stage stage_ = stage::account;
  chan_t chan_no_ = 1;
  /// The last visited message of that channel.
  message_seq seq_ = 0;
  /// The number of tables that are finished, and what is left of the next one.
  std::size_t tables_done_ = 0;
  std::optional<row_range> rows_left_;
  std::optional<decltype(user_places::rows)> found_rows_;
  bool may_have_notes_ = true;
  row_range notes_left_ = rows_with<control_row>().after(stream_note_prefix);
};

} // namespace jindou::storage
