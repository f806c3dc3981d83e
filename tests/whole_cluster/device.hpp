#pragma once

#include "tests/whole_cluster/client_socket.hpp"
#include "tests/whole_cluster/site.hpp"

#include <memory>
#include <string>
#include <vector>

namespace jindou::whole {

/// A simulated client app. It connects, sends messages, reconnects, and retries
/// messages whose outcome is unknown.
class device {
public:
  /// Shape: if `home` is not 0, this is a slave device that always connects to
  /// that node. Otherwise it is a master device that connects to random nodes.
  device(timeline& time, ledger& book, site& nodes, std::string user,
         node_id home = 0);

  /// Takes the next random action: connects, sends messages or disconnects.
  void act();

  /// Connects to a node, unless the device is already connected.
  void come_back();

  /// Sends the due retries and some new messages, if the device is logged in.
  void talk();

  const std::string uid;

private:
  std::vector<std::size_t> take_retries();

  timeline& time_;
  ledger& book_;
  site& nodes_;
  node_id home_;
  std::string name_;
  std::shared_ptr<client_socket> socket_;
  /// The numbers of the messages that may need a retry.
  std::vector<std::size_t> open_;
};

} // namespace jindou::whole
