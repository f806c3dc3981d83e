#pragma once

#include "storage/schema/replica_rows.hpp"
#include "storage/state/keyed_queries.hpp"
#include "storage/state/overlays/channel_listener.hpp"
#include "storage/state/overlays/overlay.hpp"
#include "storage/state/overlays/row_cache.hpp"
#include "storage/state_change.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::storage {

class row_journal;

/// The keyed tables of one replica. It combines the tables on disk with the
/// changes that are not durable yet. Code that only reads a replica on disk
/// uses one without changes, and without the row journal.
class keyed_overlay final : public keyed_tables {
public:
  /// `mark` must live as long as this object. A `cache` is right only if all
  /// changes of the replica pass through this object.
  keyed_overlay(keyed_queries& stored, const cut_row& mark,
                row_cache* cache = nullptr, row_journal* journal = nullptr)
      : stored_(&stored), mark_(mark), cache_(cache), journal_(journal) {
    // nop
  }

  void read_through(keyed_queries& stored) {
    stored_ = &stored;
  }

  /// Calls `f` for each written row that names a channel.
  void report_to(channel_listener f) {
    on_change_ = std::move(f);
  }

  result<void> scan(const row_range& x, const row_visitor& visit) override;
  result<bool> may_have_controls(std::string_view prefix) override;
  void put_values(const keyed::description& into, row_values row) override;
  void drop_values(const keyed::description& from, row_values prefix) override;
  result<std::vector<revision_key>> revisions(const revision_range& x) override;

  void seal(state_change& to);
  void done();

  /// Estimates what the next state checkpoint must write, in table rows.
  std::size_t open() const;

  /// True if the next state checkpoint moves the deletion mark.
  bool has_open_deletion_mark() const {
    return has_open_deletion_mark_;
  }

private:
  /// Large payloads count as several rows, so that they bring the next state
  /// checkpoint forward and do not pile up in memory.
  static constexpr std::size_t bytes_per_row = 4'096;

  /// A change hides all rows on disk that begin with its key. The key of a
  /// deletion can be a prefix, so a list that was emptied needs one change. It
  /// does not hide the changes after it, which are newer.
  struct changed_table : overlay<row_values, row_values> {
    const keyed::description* of = nullptr;
    /// While this is false, a read needs only one search in the changes.
    bool has_dropped_prefix = false;
  };

  struct cached_table {
    row_cache::table_number number = 0;
    /// Bit `n` is set if the cache can have prefixes of `n` columns.
    std::uint32_t prefix_sizes = 0;
  };

  bool uses_journal(const keyed::description& x) const;
  result<void> scan_durable(const row_range& x, const row_visitor& visit);
  result<void> scan_uncached(const row_range& x, const row_visitor& visit);
  result<bool> scan_cached(const row_range& x, const row_visitor& visit);
  void update_cache(const keyed::description& of, row_cache::key_values key,
                    row_cache::row_list now);
  result<bool> may_have_revisions(chan_t chan_no);
  result<std::vector<revision_key>> read_revisions(const revision_range& x);
  bool has_table(const keyed::declaration& x) const;
  changed_table& changes_of(const keyed::description& x);

  keyed_queries* stored_;
  const cut_row& mark_;
  row_cache* cache_;
  row_journal* journal_;
  /// Only the tables that can have rows in the cache.
  std::map<table, cached_table> cached_;
  /// Says for the start of a name, up to its first slash, if a row has it.
  std::map<std::string, bool, std::less<>> control_kinds_;
  /// In the cache, a channel has a row here if it can have revisions.
  row_cache::table_number revised_
    = cache_ != nullptr ? cache_->new_table() : 0;
  channel_listener on_change_;
  /// Only the tables that have changes.
  std::map<table, changed_table> changed_;
  std::size_t open_bytes_ = 0;
  bool has_open_deletion_mark_ = false;
};

} // namespace jindou::storage
