#pragma once

#include "tests/simulation/node.hpp"

#include <bitset>
#include <cstddef>
#include <string>

namespace jindou::sim {

/// Records which rare situations the simulated runs have reached. The test
/// fails if its seeds miss one, because that case would then be untested.
class marks {
public:
  /// Inspects the packet `x` just before it is delivered to the node `at`.
  void arrives(const node& at, const packet& x);

  void flushed(const node& who, const effects& did);
  void crashes(const node& who);

  /// Returns the names of the situations that no run has reached, one per line.
  std::string missed() const;

private:
  void note(std::size_t mark, bool seen) {
    if (seen)
      seen_.set(mark);
  }

  std::bitset<32> seen_;
};

} // namespace jindou::sim
