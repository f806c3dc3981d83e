#pragma once

#include "actors/http/api/demo/demo_files.hpp"
#include "actors/http/api/http_call.hpp"

#include <string>
#include <string_view>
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

/// True if the public port has a part of the chat page at `path`.
bool is_public_page_part(std::string_view path, const demo_files& files);

/// Responds to a GET on the public port with a file of the chat page, its
/// setup, or the redirect to it. That port has no signer and no calls below
/// /demo/.
http_answer serve_public_page(const http_context& call,
                              const demo_files& files);

} // namespace jindou::actors::http
