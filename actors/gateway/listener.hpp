#pragma once

#include "actors/gateway/io_loop.hpp"
#include "messages/basics/result.hpp"

#include <boost/asio/ip/tcp.hpp>

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// Splits "[scheme://]address:port".
/// Errors: a sentence that says what is wrong.
result<boost::asio::ip::tcp::endpoint, std::string>
parse_address(std::string_view text);

/// Accepts the connections of one address on the first io thread and deals
/// them out to all.
class listener final : public std::enable_shared_from_this<listener>,
                       socket_poller::handler {
public:
  listener(std::vector<std::shared_ptr<io_loop>> loops, listener_kind kind);

  /// Binds. Returns what is wrong, empty if nothing.
  std::string open(std::string_view address);

  /// Begins to accept.
  void start();

  /// Accepts no more; returns when the io thread has done so. Not from an io
  /// thread.
  void stop();

  listener_kind kind() const {
    return kind_;
  }

  /// Returns the address that is bound, with its real port.
  std::string address() const;

private:
  void accept();
  void on_ready(socket_poller::event) override;
  void on_accepted(descriptor socket,
                   const boost::asio::ip::tcp::endpoint& peer);
  void pause(int error);

  std::vector<std::shared_ptr<io_loop>> loops_;
  std::size_t next_ = 0;
  const listener_kind kind_;
  bool paused_ = false; // the last try failed
  descriptor socket_;
  boost::asio::ip::tcp::endpoint bound_;
};

} // namespace jindou::actors
