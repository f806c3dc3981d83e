#pragma once

#include "actors/http/api/demo/demo_files.hpp"
#include "actors/http/api/http_call.hpp"

#include <string>
#include <vector>

namespace jindou::actors::http {

/// Returns the Content-Security-Policy of the chat page. The page may connect
/// to its own origin and to those of `urls`. It may also transfer files to and
/// from those of `file_urls`.
std::string demo_policy(std::vector<std::string> urls,
                        const std::vector<std::string>& file_urls = {});

/// Returns the header lines with the policy of the page /embed. It calls only
/// the client API that has served it.
std::string embed_header_lines(const http_options& x);

/// Responds with a file of the chat page, its setup, or a token of the signer.
http_answer serve_demo_page(const http_context& call, const demo_files& files);

} // namespace jindou::actors::http
