#pragma once

#include "tests/whole_cluster/client_socket.hpp"
#include "tests/whole_cluster/site.hpp"

#include <memory>
#include <string>
#include <vector>

namespace jindou::whole {

/// An app: it connects, talks, comes back, and sends again what is in doubt.
class device {
public:
  /// Shape: with a `home` it is a slave that stays at that node, else a master
  /// that roams.
  device(timeline& time, ledger& book, site& nodes, std::string user,
         node_id home = 0);

  /// Does the next thing, which may be to leave.
  void act();

  /// Connects unless it is connected.
  void come_back();

  /// Sends some new messages if it is logged in.
  void talk();

  const std::string uid;

private:
  std::vector<std::size_t> take_repeats();

  timeline& time_;
  ledger& book_;
  site& nodes_;
  node_id home_;
  std::string name_;
  std::shared_ptr<client_socket> socket_;
  /// Messages that may have to be sent again.
  std::vector<std::size_t> open_;
};

} // namespace jindou::whole
