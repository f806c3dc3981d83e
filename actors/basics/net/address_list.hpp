#pragma once

#include "messages/basics/result.hpp"

#include <boost/asio/ip/address.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// Returns the one form in which an address is counted: an IPv4 address that is
/// written as IPv6 becomes one, and no zone is named.
boost::asio::ip::address plain_address(const boost::asio::ip::address& x);

/// Returns the name under which a limit counts the client at `address`. One
/// client has all addresses of an IPv6 /64 network, so they share one name.
std::string counted_network_of(const std::string& address);

/// Addresses and networks, of both families; pure.
class address_list {
public:
  /// Reads e.g. "10.0.0.0/8, 192.168.1.5, fd00::/8"; an empty text makes an
  /// empty list.
  /// Errors: a sentence that names the first entry that is none.
  static result<address_list, std::string> parse(std::string_view text);

  /// Takes those of another list in.
  void add(const address_list& x) {
    networks_.insert(networks_.end(), x.networks_.begin(), x.networks_.end());
  }

  /// Says whether `x` is one of them; an IPv4 address counts the same when it
  /// is written as IPv6.
  bool contains(const boost::asio::ip::address& x) const;

  bool empty() const {
    return networks_.empty();
  }

private:
  struct network {
    boost::asio::ip::address_v6::bytes_type bytes;
    unsigned prefix; // bits of `bytes` that count
  };

  std::vector<network> networks_;
};

} // namespace jindou::actors
