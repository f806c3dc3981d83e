#pragma once

#include "messages/options.hpp"

#include <boost/asio/ip/address.hpp>

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <map>
#include <mutex>
#include <optional>

namespace jindou::actors {

/// Counts the connections of this node, all and by address, and keeps them
/// within their bounds. Who is in stays when these are lowered.
class connection_gate {
public:
  /// The address that a connection counts for; nobody's as long as only the
  /// proxy of its client is known.
  using origin = std::optional<boost::asio::ip::address>;

  connection_gate(shared_options config, std::size_t files_max);

  /// Counts a connection. False: one of the bounds is reached.
  bool enter(const origin& from);

  /// Counts a connection for another address. False: the bound of that one is
  /// reached; nothing changes.
  bool move(const origin& from, const origin& to);

  /// Counts it no more.
  void leave(const origin& from);

  std::size_t count() const;

  /// Counts the ends of connections that their users have not taken yet.
  void owe(std::size_t n);
  void settle(std::size_t n);

  /// Waits until there is no connection and nothing owed. False: the deadline
  /// passed before.
  bool wait_until_empty(std::chrono::steady_clock::time_point deadline);

private:
  bool enter_address(const origin& from);
  void leave_address(const origin& from);

  bool empty() const {
    return count_ == 0 && owed_ == 0;
  }

  mutable std::mutex mx_;
  std::condition_variable emptied_;
  std::map<boost::asio::ip::address, std::size_t> by_address_;
  std::size_t count_ = 0;
  std::size_t owed_ = 0;
  shared_options config_;
  std::size_t files_max_;
};

} // namespace jindou::actors
