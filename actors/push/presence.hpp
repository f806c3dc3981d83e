#pragma once

#include "messages/pools/push.hpp"

#include <cstdint>
#include <memory>
#include <vector>

namespace jindou::actors {

class session_table;

/// Who of the receivers of a push is on line, and who is off line. The one
/// place that decides it: by the log-ins, whatever becomes of the push.
struct presence {
  struct device {
    session_ptr to;
    std::shared_ptr<const session_identity> who;
  };

  /// Looks at each receiver once, in place of the last look.
  void look(const session_table& logins, const push_batch& x);

  /// The sessions to push to, in the order of the receivers.
  std::vector<device> on_line;
  /// Messages times receivers that are to be told in another way.
  std::uint64_t off_line = 0;

private:
  std::vector<session_ptr> found_; // kept for its memory
};

} // namespace jindou::actors
