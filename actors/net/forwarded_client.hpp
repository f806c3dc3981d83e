#pragma once

#include "actors/net/address_list.hpp"

#include <boost/asio/ip/address.hpp>

#include <cstdint>
#include <string_view>

namespace jindou::actors {

/// Who a row of HTTP proxies says is the client; pure.
struct forwarded_client {
  enum class verdict : std::uint8_t {
    none,       ///< the list is empty
    found,      ///< `address`, and `port` if it is said
    unreadable, ///< `element` is no address
  };

  verdict what = verdict::none;
  boost::asio::ip::address address;
  std::uint16_t port = 0;
  std::string_view element;
};

/// Reads a list as `X-Forwarded-For` has it, to which each proxy adds whom it
/// was called by: the right-most address that is no trusted proxy is the
/// client, since what stands before it is only what the client says. If all are
/// trusted it is the first.
/// Shape: addresses with or without port; those of IPv6 may be in brackets.
forwarded_client read_forwarded(std::string_view list,
                                const address_list& proxies);

} // namespace jindou::actors
