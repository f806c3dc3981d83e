#pragma once

#include "tests/simulation/node.hpp"

#include <cstdint>
#include <map>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::sim {

/// Remembers what any node has ever done, and holds each step against it. It
/// judges by the simulated disks, not by what a core believes of them.
class checker {
public:
  explicit checker(const setup& with) : guests_(with.guests) {
    // nop
  }

  /// Checks I1 to I10 after a flush of `who`, which is one of `all`.
  void check(std::span<const node* const> all, const node& who,
             const effects& did);

  /// The largest index that was ever committed.
  log_index committed() const {
    return commits_.size();
  }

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
  void check_commit(std::span<const node* const> all, const node& who,
                    const effects& did);

  using number_pair = std::pair<std::uint64_t, std::uint64_t>;

  bool guests_;
  std::map<term_t, replica_id> leaders_;
  std::map<number_pair, replica_id> votes_;       // by (voter, term)
  std::map<number_pair, std::uint64_t> prefixes_; // by (index, term)
  std::vector<commit> commits_{commit{}};
};

} // namespace jindou::sim
