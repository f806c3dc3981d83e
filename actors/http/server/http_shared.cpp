#include "actors/http/server/http_shared.hpp"

#include "actors/log.hpp"
#include "actors/net/forwarded_client.hpp"
#include "actors/steady_ms.hpp"
#include "messages/metrics/counter.hpp"

namespace jindou::actors::http {

namespace asio = boost::asio;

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

void http_shared::complain(const asio::ip::tcp::socket& peer,
                           const std::optional<std::string>& forwarded,
                           std::string_view why) {
  auto others = complaints.admit(why, steady_ms());
  boost::system::error_code ec;
  if (auto from = peer.remote_endpoint(ec); others && !ec)
    log().info(
      "[http-refused] {} was rejected: {} ({} similar lines suppressed)",
      client_of(from.address(), forwarded), why, *others);
}

void http_shared::note_full_port(const asio::ip::tcp::socket& peer) {
  options.counters->add(counter::http_connections_refused);
  complain(peer, std::nullopt, "too many connections");
}

} // namespace jindou::actors::http
