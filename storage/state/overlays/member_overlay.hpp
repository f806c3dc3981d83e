#pragma once

#include "messages/log/command_parts.hpp"
#include "storage/state/overlays/overlay.hpp"
#include "storage/state/state_tables.hpp"
#include "storage/state_change.hpp"

#include <map>
#include <string>
#include <tuple>
#include <utility>

namespace jindou::storage {

/// The lists of the channels of one replica: the table and what is newer. A
/// list that was emptied hides what the table says until a cut has emptied it
/// there, too.
class member_overlay final : public member_tables {
public:
  member_overlay(state_tables& tables, rep_t rep) : tables_(tables), rep_(rep) {
    // nop
  }

  result<bool> has(chan_t chan_no, command::list list,
                   std::string_view uid) override;
  void add(chan_t chan_no, command::list list, const std::string& uid,
           std::uint64_t since) override;
  void remove(chan_t chan_no, command::list list,
              const std::string& uid) override;
  void clear(chan_t chan_no, command::list list) override;
  result<std::vector<std::string>> list(chan_t chan_no,
                                        command::list list) override;
  result<std::vector<list_member>> members(chan_t chan_no, command::list list,
                                           std::string_view after,
                                           std::size_t limit) override;

  void seal(state_change& to);
  void done();

  /// Rows changed since the last cut.
  std::size_t open() const {
    return changes_.open() + cleared_.open();
  }

private:
  using list_key = std::pair<chan_t, command::list>;
  using member_key = std::tuple<chan_t, command::list, std::string>;

  void merge(const member_key& from, const std::vector<list_member>& rows,
             bool more, std::vector<list_member>& to);

  state_tables& tables_;
  rep_t rep_;
  overlay<member_key, std::uint64_t> changes_; // row: since
  overlay<list_key, bool> cleared_;
};

} // namespace jindou::storage
