#pragma once

#include "actors/http/api/http_call.hpp"

#include <string>
#include <vector>

namespace jindou::actors::http {

/// Returns the Content-Security-Policy of the chat page. The page may connect
/// to its own origin and to those of `urls`.
std::string demo_policy(const std::vector<std::string>& urls);

/// Responds with a file of the chat page, its setup, or a token of the signer.
http_answer serve_demo_page(const http_call& call);

} // namespace jindou::actors::http
