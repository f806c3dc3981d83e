#pragma once

#include "storage/state/overlays/overlay.hpp"
#include "storage/state/state_tables.hpp"
#include "storage/state_change.hpp"

#include <string>
#include <tuple>
#include <utility>

namespace jindou::storage {

/// The edited and deleted messages of one replica. It combines the tables on
/// disk with the changes that are not durable yet.
class revision_overlay final : public revision_tables {
public:
  /// `mark` must live as long as this object.
  revision_overlay(state_tables& tables, const cut_row& mark)
      : stored_(tables.revisions()), mark_(mark) {
    // nop
  }

  result<std::optional<revision_row>> find(chan_t chan_no,
                                           message_seq seq) override;
  result<std::vector<revision_key>> list(const revision_range& x) override;
  void put(chan_t chan_no, revision_row x) override;
  void drop(chan_t chan_no, message_seq seq) override;
  result<std::optional<edit_request_row>>
  request(chan_t chan_no, message_seq seq, const std::string& id) override;
  void put(chan_t chan_no, const edit_request_row& x) override;
  void drop_requests(chan_t chan_no, message_seq seq) override;

  void seal(state_change& to);
  void done();

  /// Estimates what the next state checkpoint must write, in table rows.
  std::size_t open() const {
    return revisions_.open() + requests_.open() + dropped_requests_.open()
           + open_bytes_ / bytes_per_row;
  }

private:
  using message_key = std::pair<chan_t, message_seq>;
  using request_key = std::tuple<chan_t, message_seq, std::string>;

  /// Large payloads count as several rows, so that they bring the next state
  /// checkpoint forward and do not pile up in memory.
  static constexpr std::size_t bytes_per_row = 4'096;

  bool has_tables() const;

  revision_queries& stored_;
  const cut_row& mark_;
  overlay<message_key, revision_row> revisions_;
  overlay<request_key, edit_request_row> requests_;
  /// Hides rows of the table, but not the newer rows in `requests_`.
  overlay<message_key, bool> dropped_requests_;
  std::size_t open_bytes_ = 0;
};

} // namespace jindou::storage
