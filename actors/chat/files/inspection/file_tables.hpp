#pragma once

#include "actors/inspection/table.hpp"
#include "messages/basics/result.hpp"
#include "messages/chat/files/file_page.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/chat/files/hold_merge.hpp"
#include "messages/chat/files/upload_row.hpp"
#include "messages/options.hpp"

#include <cstdint>
#include <string>
#include <vector>

/// The responses of the commands about files. Pure.
namespace jindou::actors::inspection {

/// Builds the response of `file KEY` from the holds of all Raft groups.
class hold_table {
public:
  hold_table(std::string key, const option_values& options);

  /// Ignores the hold of another key.
  void add(const file_hold& x);

  /// `found` is what the disk or the bucket has, or why that is not known.
  table end(const result<stored_file, std::string>& found) &&;

private:
  /// Returns when `x` stops keeping its file, or 0 if that is open or past.
  std::uint64_t end_of(const file_hold& x) const;

  std::string key_;
  std::uint64_t delay_ms_;
  std::uint64_t erasure_delay_ms_;
  std::uint64_t unsent_ms_;
  table res_;
  /// The phase that is furthest from the deletion.
  keyed::hold_phase phase_ = keyed::hold_phase::deleted;
  bool is_used_ = false;
  held_file file_;
  std::uint64_t until_ = 0;
};

/// Returns the response of `files`.
table file_store_table(const option_values& options, const file_status& status,
                       deletion_pause pause);

/// Says why no files are deleted and what to do, or returns "".
std::string deletion_pause_note(deletion_pause x);

/// Returns the used daily quota and its limits. `last` can be of an earlier
/// day.
std::vector<fact> upload_facts(const keyed::upload_row& last,
                               const option_sections::files& files,
                               std::int64_t now_ms);

} // namespace jindou::actors::inspection
