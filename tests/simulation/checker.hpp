#pragma once

#include "tests/simulation/node.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::sim {

/// Checks the Raft safety rules. It records the leaders, votes, entries and
/// commits of all nodes, and compares each new step with this history. It reads
/// the simulated disks directly and does not rely on what a Raft core reports
/// as durable.
class checker {
public:
  /// Checks the Raft safety rules (I1 to I10 in README.md) after the node `who`
  /// has flushed its output. `all` holds every node, including `who`.
  void check(std::span<const node* const> all, const node& who,
             const effects& did);

  /// Returns the largest log index that any node has ever committed.
  log_index committed() const {
    return commits_.size();
  }

  /// Returns the newest committed membership, or nothing if any node may still
  /// have another one that can be committed.
  std::optional<raft::membership>
  settled_members(std::span<const node* const> all) const;

  auto state() const {
    return std::tie(leaders_, votes_, prefixes_, commits_);
  }

private:
  struct commit {
    std::uint64_t prefix = 1;
    term_t in_term = 1;

    auto state() const {
      return std::tie(prefix, in_term);
    }
  };

  void check_votes(const effects& did);
  void check_leader(const node& who, const effects& did);
  void check_log(const node& who, const effects& did);
  void check_members(const node& who, const effects& did);
  void check_commit(std::span<const node* const> all, const node& who,
                    const effects& did);

  using number_pair = std::pair<std::uint64_t, std::uint64_t>;

  std::map<term_t, replica_id> leaders_;
  // The candidate that got the vote, by (voter, term).
  std::map<number_pair, replica_id> votes_;
  // The hash of the log up to an entry, by the entry's (index, term).
  std::map<number_pair, std::uint64_t> prefixes_;
  // The highest (term, index) of all membership entries. It follows from
  // `prefixes_`, so it is not part of `state`.
  number_pair newest_change_;
  std::vector<commit> commits_{commit{}};
};

} // namespace jindou::sim
