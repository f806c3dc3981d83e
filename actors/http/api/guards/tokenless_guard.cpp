#include "actors/http/api/guards/tokenless_guard.hpp"

namespace jindou::actors::http {

namespace {

/// No packet from the internet has such a source. Container networks and VPNs
/// also use 100.64.0.0/10, 198.18.0.0/15 and 240.0.0.0/4.
constexpr std::string_view unrouted_networks
  = "10.0.0.0/8, 100.64.0.0/10, 127.0.0.0/8, 169.254.0.0/16, 172.16.0.0/12, "
    "192.168.0.0/16, 198.18.0.0/15, 240.0.0.0/4, ::1, fc00::/7, fe80::/10";

} // namespace

tokenless_guard::tokenless_guard(const option_values& config)
    : networks_(*address_list::parse(unrouted_networks)),
      hosts_(config.console.hosts) {
  if (const auto listed = address_list::parse(config.http.allowed_networks))
    networks_.add(*listed);
}

std::optional<std::string>
tokenless_guard::objection_to(const http_request& x) const {
  const auto& client = x.browser->client;
  // A proxy can name a client that is no address.
  boost::system::error_code unknown;
  const auto address = boost::asio::ip::make_address(client, unknown);
  if (unknown || !networks_.contains(plain_address(address)))
    return "the manager API has no token, so it accepts only private addresses "
           "and those in the option http.allowed-networks, but not "
           + client + ". Set a manager token, or list that address";
  if (is_from_foreign_page(x))
    return "the manager API has no token, so it accepts no request from a "
           "foreign web page, also not from http.allowed-networks. Set a "
           "manager token. If the page has this host name, add the name to "
           "the option console.hosts";
  return std::nullopt;
}

/// With DNS rebinding, a foreign page has the origin of the node, and only its
/// host name differs. Back ends use any name, so the check of the name is only
/// for browsers. They send `Origin` with each method except GET. Some HTTP
/// libraries call themselves Mozilla too, so that counts only in a GET.
bool tokenless_guard::is_from_foreign_page(const http_request& x) const {
  const auto& page = *x.browser;
  const auto is_browser
    = !page.origin.empty() || !page.fetch_site.empty()
      || (x.method == "GET" && x.user_agent.starts_with("Mozilla/"));
  return is_cross_site(page)
         || (is_browser && has_domain_name(page) && !hosts_.allows(page));
}

} // namespace jindou::actors::http
