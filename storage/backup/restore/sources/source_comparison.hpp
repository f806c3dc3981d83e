#pragma once

#include "storage/backup/restore/sources/backup_source.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// Says which source has the newest data of a service. A start, a running node
/// and the commands all decide with `newest_data`. Pure.
namespace jindou::storage {

/// What one source has.
struct source_content {
  /// The option that names the source, or "" if a command names it.
  std::string option;
  std::string address;
  std::vector<restorable_span> spans = {};
  /// See `backup_source::remains`.
  std::vector<restorable_span> remains = {};
};

/// The data that a node would serve: a store, a backup or the end of a span.
struct held_data {
  /// No source counts as further than this position.
  static constexpr std::uint64_t unknown_position = UINT64_MAX;

  std::string data_uuid;
  std::uint64_t position = unknown_position;
  /// See `history_tally::cluster`.
  std::uint64_t cluster = 0;
  /// The history that it has last written, or "".
  std::string history = {};
  /// True for the store of a node. A member gets from its cluster what only the
  /// histories of other members have.
  bool catches_up = false;
};

held_data held_data_of(const restorable_span& x);

/// Why a history counts as the newest.
enum class history_lead : std::uint8_t {
  /// No data is held, and no other history continues this one.
  last,
  /// The same store has written more entries.
  longer,
  /// Another member of the cluster has more entries.
  other_member,
  /// The service has gone on in a restored store.
  successor,
  /// Two nodes have gone on from one store, so neither of them is newer.
  rival,
};

struct newest_history {
  /// See `source_content`.
  std::string option;
  std::string address;
  restorable_span span;
  history_lead why = history_lead::last;
  /// False for one of the `remains`.
  bool is_restorable = true;

  /// Returns a sentence without a full stop.
  std::string text() const;

  /// Returns a sentence with the flag that restores it, to follow `text`.
  std::string advice() const;
};

/// Returns the newest history of the service of `own`, or nothing if `own`
/// lacks nothing. Without `own`, each history counts. A history that a restore
/// can read wins over remains, and the earlier source wins a tie.
std::optional<newest_history>
newest_data(const std::optional<held_data>& own,
            const std::vector<source_content>& sources);

/// Returns the descent of a store that is made from `own`. Its histories
/// supersede all that the sources have now.
backup_log::history_descent
descent_after(const held_data& own, const std::vector<source_content>& sources);

} // namespace jindou::storage
