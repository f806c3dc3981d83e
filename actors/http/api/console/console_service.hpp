#pragma once

#include "actors/http/api/http_options.hpp"
#include "actors/http/server/http_service.hpp"

#include <memory>

namespace jindou::actors::http {

/// True if the request is for the web console or is redirected to it.
bool is_console_request(const http_request& head);

/// Returns the service for those requests. `options` must outlive it.
std::unique_ptr<http_service> make_console(const http_options& options);

} // namespace jindou::actors::http
