#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

namespace jindou::moderation {

/// Finds many byte strings in one pass over a text, with the algorithm of Aho
/// and Corasick. The time does not depend on the number of terms. Pure.
class term_finder {
public:
  /// Shape: `terms` are sorted, distinct and not empty.
  explicit term_finder(std::span<const std::string> terms);

  /// Returns the index of each term that occurs in `text`.
  std::unordered_set<std::uint32_t> find_all(std::string_view text) const;

  /// Calls `f(end, term)` for each place in `text` at which a term ends, with
  /// the index of the longest one. Stops when `f` returns false.
  template <class F>
  void visit_longest(std::string_view text, F f) const {
    std::uint32_t at = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
      at = follow(at, text[i]);
      const auto hit = nodes_[at].match;
      if (hit != 0 && !f(i + 1, nodes_[hit].term))
        return;
    }
  }

private:
  static constexpr std::uint32_t no_term = UINT32_MAX;

  /// A prefix of some terms. Node 0 is the empty one. The children of a node
  /// are consecutive.
  struct node {
    std::uint32_t first_child = 0;
    std::uint32_t children = 0;
    /// The longest proper suffix that is a node.
    std::uint32_t fallback = 0;
    /// The longest suffix that is a term, which can be this node. 0 if none is.
    std::uint32_t match = 0;
    std::uint32_t term = no_term;
  };

  void add_child(std::uint32_t parent, char byte, std::uint32_t term);
  std::uint32_t follow(std::uint32_t from, char byte) const;

  std::vector<node> nodes_;
  /// The last byte of each node.
  std::string bytes_;
};

} // namespace jindou::moderation
