#pragma once

#include "actors/basics/net/address_list.hpp"
#include "actors/http/api/console/browser_checks.hpp"
#include "actors/http/server/http_service.hpp"
#include "messages/options.hpp"

#include <optional>
#include <string>

namespace jindou::actors::http {

/// Protects the manager's calls while they need no token. They are then only
/// for programs in the operator's own network. Pure.
class tokenless_guard {
public:
  /// Shape: the start has checked `http.allowed-networks`.
  explicit tokenless_guard(const option_values& config);

  /// Returns why the request is rejected, if it is.
  std::optional<std::string> objection_to(const http_request& x) const;

private:
  bool is_from_foreign_page(const http_request& x) const;

  address_list networks_;
  allowed_hosts hosts_;
};

} // namespace jindou::actors::http
