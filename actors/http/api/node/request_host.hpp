#pragma once

#include <string>
#include <string_view>

namespace jindou::actors::http {

/// Replaces the host in an address for clients, such as `ws://10.0.0.5:5200`,
/// with the one in the `Host` header of a request. The port stays. Returns the
/// address unchanged if the header has no plain name or IP address.
std::string with_request_host(const std::string& address,
                              std::string_view host_header);

} // namespace jindou::actors::http
