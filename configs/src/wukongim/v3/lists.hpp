#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Parses the lists of WuKongIM v3 from JSON. Each function returns nothing for
/// a text that v3 cannot read. Pure.
namespace jindou::configs::wk::v3 {

/// An item of `gateway.listeners`.
struct listener {
  std::string network;
  std::string address;
  std::string protocol;
  std::string path;
  std::vector<std::string> trusted_proxies;
  /// The keys that v3 does not have.
  std::vector<std::string> unknown_keys;
};

std::optional<std::vector<std::string>> texts_in(std::string_view json);

std::optional<std::vector<listener>> listeners_in(std::string_view json);

/// Returns the items of `cluster.nodes` as `id@host:port`, sorted by id. The
/// first member bootstraps the cluster, so all nodes need the same order.
std::optional<std::vector<std::string>> members_in(std::string_view json);

} // namespace jindou::configs::wk::v3
