#pragma once

#include "actors/http/api/files/url_signer.hpp"

#include <chrono>
#include <string_view>

namespace jindou::actors::http {

constexpr std::chrono::seconds link_url_life{3'600};

/// Returns the request for a file. `type` is the result of `shown_type_of`, and
/// `name` is the name under which a browser saves the file. Pure.
bucket_request download_of(std::string_view key, std::string_view type,
                           std::string_view name = {});

} // namespace jindou::actors::http
