#pragma once

#include "tests/simulation/node.hpp"

#include <bitset>
#include <cstddef>
#include <string>

namespace jindou::sim {

/// The rare situations that worlds have got into. Seeds that miss one prove
/// less than they seem to.
class marks {
public:
  /// Looks at a packet that is about to arrive.
  void arrives(const node& at, const packet& x);

  void flushed(const node& who, const effects& did);
  void crashes(const node& who);

  /// Returns the names of those never seen, one per line.
  std::string missed() const;

private:
  void note(std::size_t mark, bool seen) {
    if (seen)
      seen_.set(mark);
  }

  std::bitset<32> seen_;
};

} // namespace jindou::sim
