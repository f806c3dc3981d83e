#pragma once

#include "actors/basics/net/address_list.hpp"
#include "apps/move/api_client.hpp"

#include <cstdint>
#include <string>

namespace jindou::moving {

/// A file in the node's store.
struct copied_file {
  std::string key;
  std::string content_type = {};
  std::uint64_t size = 0;
};

struct transfer_limits {
  std::uint64_t bytes_max = 0;
  /// The private addresses from which a file may come.
  actors::address_list networks = {};
};

/// Downloads `url` over HTTPS into a temporary file, and uploads it to the
/// channel `to`. It follows no redirect, and connects to no private address.
/// Errors: a description that never has the URL, which can be signed.
result<copied_file, std::string> transfer_file(api_client& node,
                                               const std::string& url,
                                               const channel_key& to,
                                               const transfer_limits& limits);

} // namespace jindou::moving
