#pragma once

#include "actors/http/api/http_options.hpp"
#include "actors/http/server/http_service.hpp"

#include <memory>

namespace jindou::actors::http {

/// Returns the manager API without a listener. One loop at a time may use it.
std::unique_ptr<http_service> make_manager_service(const http_options& options);

} // namespace jindou::actors::http
