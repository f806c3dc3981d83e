#include "actors/basics/moderation/term_finder.hpp"

#include <queue>

namespace jindou::moderation {

// Builds the nodes level by level, so every fallback is complete when it is
// needed.
term_finder::term_finder(std::span<const std::string> terms)
    : nodes_(1), bytes_(1, '\0') {
  // The terms that begin with a node and are longer than its `depth` bytes.
  struct longer_terms {
    std::size_t begin;
    std::size_t end;
    std::size_t depth;
  };
  std::queue<longer_terms> open;
  open.push({0, terms.size(), 0});
  for (std::uint32_t parent = 0; !open.empty(); ++parent, open.pop()) {
    const auto [begin, end, depth] = open.front();
    nodes_[parent].first_child = static_cast<std::uint32_t>(nodes_.size());
    for (auto first = begin, last = begin; first < end; first = last) {
      const auto byte = terms[first][depth];
      while (last < end && terms[last][depth] == byte)
        ++last;
      const auto is_term = terms[first].size() == depth + 1;
      add_child(parent, byte,
                is_term ? static_cast<std::uint32_t>(first) : no_term);
      open.push({is_term ? first + 1 : first, last, depth + 1});
    }
  }
}

void term_finder::add_child(std::uint32_t parent, char byte,
                            std::uint32_t term) {
  const auto self = static_cast<std::uint32_t>(nodes_.size());
  const auto fallback = parent == 0 ? 0 : follow(nodes_[parent].fallback, byte);
  nodes_.push_back({.fallback = fallback,
                    .match = term == no_term ? nodes_[fallback].match : self,
                    .term = term});
  bytes_ += byte;
  ++nodes_[parent].children;
}

std::uint32_t term_finder::follow(std::uint32_t from, char byte) const {
  for (;; from = nodes_[from].fallback) {
    const auto& x = nodes_[from];
    const std::string_view children{bytes_.data() + x.first_child, x.children};
    if (const auto at = children.find(byte); at != std::string_view::npos)
      return x.first_child + static_cast<std::uint32_t>(at);
    if (from == 0)
      return 0;
  }
}

std::unordered_set<std::uint32_t>
term_finder::find_all(std::string_view text) const {
  std::unordered_set<std::uint32_t> res;
  std::uint32_t at = 0;
  for (const auto byte : text) {
    at = follow(at, byte);
    // The suffixes of a term that was found earlier were found with it.
    auto hit = nodes_[at].match;
    while (hit != 0 && res.insert(nodes_[hit].term).second)
      hit = nodes_[nodes_[hit].fallback].match;
  }
  return res;
}

} // namespace jindou::moderation
