#pragma once

#include "apps/move/file/import_tally.hpp"
#include "apps/move/file/merge/import_record.hpp"
#include "apps/move/report.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace jindou::moving {

/// A user or a chat, to which facts belong.
struct fact_owner {
  /// The start of the keys of its facts.
  std::string key;
  /// Its name in the report.
  std::string name;
  /// False if the node has it, and no record says how it came there.
  bool may_change = true;
};

/// What the file says about a fact, and what the node has.
struct fact_wish {
  std::uint64_t key = 0;
  /// The rows of the table, for a value and for its removal. They are literals.
  std::string_view what;
  std::string_view removal;
  std::string in_file;
  /// It is empty if the node's value was not read.
  std::optional<std::string> on_node = {};
};

/// What the record and the table get when the node has acknowledged a write.
/// Either part can be empty.
struct write_effect {
  std::string_view what;
  fact entry = {};
};

/// The value of a fact that only holds or not.
inline std::string value_of_flag(bool x) {
  return x ? "1" : "";
}

/// Decides which facts are written, and keeps the record and the table in step
/// with the node.
class import_ledger {
public:
  import_ledger(import_record& record, import_tally& tally, report& log)
      : record_(record), tally_(tally), log_(log) {
    // nop
  }

  /// Returns the effect if the fact must be written. Otherwise it counts and
  /// records the fact. `assumed` stands for a fact that the record lacks.
  std::optional<write_effect> decide(const fact_owner& of, const fact_wish& x,
                                     const fact& assumed = {});

  void note_written(const write_effect& x);

  /// Counts a loss, and names it in a line that makes the run fail.
  void note_failure(std::string_view what, const std::string& why);

  /// An owner is *claimed* when the record has its facts. A new one is claimed
  /// before its first write, so that the next run completes it after a kill.
  bool is_claimed(std::string_view owner_key) const;
  void claim(std::string_view owner_key);

  /// Stops the run if the record cannot be written.
  void flush();

private:
  void count_yield(const fact_owner& of, std::string_view what);

  import_record& record_;
  import_tally& tally_;
  report& log_;
  std::size_t failures_ = 0;
};

} // namespace jindou::moving
