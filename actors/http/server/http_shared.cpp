#include "actors/http/server/http_shared.hpp"

#include "actors/basics/log.hpp"
#include "actors/basics/net/forwarded_client.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/http/server/public/public_paths.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"

namespace jindou::actors::http {

namespace asio = boost::asio;

std::string_view http_shared::inner_path(std::string_view path) const {
  if (!is_public())
    return path;
  return inner_path_of(path, public_prefix,
                       [this](auto x) { return service->has_path(x); });
}

std::size_t http_shared::body_bytes_max() const {
  // The largest call of a client is the edit of a message of 1 MiB, in base64.
  constexpr std::size_t of_clients = 2 << 20;
  const auto chosen = options.config->http.body_bytes_max;
  return options.for_clients ? std::min(chosen, of_clients) : chosen;
}

std::uint32_t http_shared::header_bytes_max() const {
  // Half of the usual limit stays for the headers beside a large token.
  constexpr auto usual = limits::http_header_bytes_max;
  const auto token
    = options.for_clients ? options.config->jwt.token_bytes_max : 0;
  return static_cast<std::uint32_t>(std::max(usual, token + (usual / 2)));
}

std::string
http_shared::client_of(const asio::ip::address& peer,
                       const std::optional<std::string>& forwarded) const {
  if (!proxies.contains(peer) || forwarded == "")
    return peer.to_string();
  auto named
    = read_forwarded(forwarded ? *forwarded : std::string_view{}, proxies);
  if (named.what == forwarded_client::verdict::found)
    return named.address.to_string();
  return "an unknown client of " + peer.to_string();
}

void http_shared::complain(const asio::ip::address& peer,
                           const std::optional<std::string>& forwarded,
                           std::string_view why) {
  const auto others = all.complaints.lock()->admit(why, steady_ms());
  if (others)
    log().info(
      "[http-refused] {} was rejected: {} ({} similar lines suppressed)",
      client_of(peer, forwarded), why, *others);
}

void http_shared::note_full_port(const asio::ip::address& peer) {
  options.counters->add(options.for_clients
                          ? counter::client_api_connections_rejected
                          : counter::http_connections_refused);
  complain(peer, std::nullopt, "too many connections");
}

} // namespace jindou::actors::http
