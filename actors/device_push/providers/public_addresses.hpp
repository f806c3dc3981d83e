#pragma once

#include "actors/net/address_list.hpp"

namespace jindou::actors::device_push::providers {

/// True if an endpoint may have the address `x`: it is in `exceptions`, or is
/// neither multicast nor in IANA's lists of special-purpose addresses. Mapped
/// and NAT64 addresses count as their IPv4 part. Pure.
bool may_reach(const boost::asio::ip::address& x,
               const address_list& exceptions);

} // namespace jindou::actors::device_push::providers
