#pragma once

#include <string>
#include <vector>

namespace jindou::moving {

struct node_request {
  std::string path;
  std::string body;
};

/// Takes the writes of an import. This class discards them, for `--check`.
class request_sink {
public:
  virtual ~request_sink() = default;

  /// Sends these requests one after the other, beside those of other calls.
  virtual void send(std::vector<node_request> all) {
    all.clear();
  }

  /// Waits until all earlier requests have their responses.
  virtual void wait() {
    // nop
  }
};

} // namespace jindou::moving
