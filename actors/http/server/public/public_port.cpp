#include "actors/http/server/public/public_port.hpp"

#include "actors/basics/log.hpp"
#include "actors/basics/net/public_addresses.hpp"
#include "actors/basics/net/websocket/upgraded_socket.hpp"
#include "actors/basics/steady_ms.hpp"
#include "messages/text/visible_text.hpp"

#include <fcntl.h>
#include <utility>

namespace jindou::actors::http {

namespace {

/// The longest part of a host name in the log.
constexpr std::size_t logged_host_bytes = 100;

request_route::peer_kind kind_of_peer(const boost::asio::ip::address& peer,
                                      const address_list& proxies) {
  using enum request_route::peer_kind;
  if (proxies.contains(peer))
    return trusted;
  return may_reach(peer, {}) ? internet : private_network;
}

void log_mistake(proxy_mistake what, const std::string& peer,
                 std::string_view host, const std::string& public_url) {
  switch (what) {
  case proxy_mistake::no_upgrade:
    return log().warn(
      "[proxy-drops-upgrade] the proxy at {} passed a WebSocket request "
      "without its upgrade, so clients cannot connect. Make it use HTTP/1.1, "
      "and pass the headers Upgrade and Connection.",
      peer);
  case proxy_mistake::no_address:
    return log().warn(
      "[proxy-drops-address] the proxy at {} does not pass the address of the "
      "client, so all users share the limits of one address. Make it set the "
      "header X-Forwarded-For.",
      peer);
  case proxy_mistake::not_trusted:
    return log().warn(
      "[proxy-not-trusted] requests come through {}, which is not a trusted "
      "proxy, so all its users share the limits of one address. If it is your "
      "proxy, add it to gateway.trusted-proxies, and make it set the header "
      "X-Forwarded-For.",
      peer);
  case proxy_mistake::other_host:
    return log().warn(
      "[public-host-differs] a client asked for the host '{}', but "
      "node.public-url is {}, and the node sends clients there. Correct the "
      "option or the client's address, or make the proxy pass the header Host.",
      visible(host.substr(0, logged_host_bytes)), public_url);
  }
}

} // namespace

void public_request::check_proxy(bool lacks_upgrade) const {
  const auto& head = connection_.parser_->get();
  request_route x{.peer = kind_of_peer(connection_.peer_, shared_.proxies),
                  .host = head["Host"],
                  .origin = head["Origin"],
                  .names_client = !head["X-Forwarded-For"].empty()
                                  || !head["X-Real-IP"].empty(),
                  .is_http_10 = head.version() == 10,
                  .lacks_upgrade = lacks_upgrade};
  if (connection_.has_proxy_line_) {
    x.peer = request_route::peer_kind::trusted;
    x.names_client = true;
  }
  // Apache replaces the header Host, and passes the client's value here.
  if (const std::string_view first = head["X-Forwarded-Host"];
      !first.empty() && x.peer == request_route::peer_kind::trusted)
    x.host = first.substr(0, first.find(','));
  const auto found = shared_.all.proxy_mistakes->lock()->check(x, steady_ms());
  for (const auto what : found)
    log_mistake(what, connection_.peer_.to_string(), x.host,
                shared_.options.config->node.public_url);
}

waiting<bool> public_request::serve_socket() {
  auto upgrade = websocket::answer_request(connection_.parser_->get());
  const auto accepted = upgrade.what == websocket::handshake::verdict::accepted;
  if (accepted || upgrade.lacks_upgrade)
    check_proxy(upgrade.lacks_upgrade);
  if (!accepted || !connection_.parser_->is_done()) {
    http_answer res{400, R"({"status":400,"code":"invalid_request","msg":)"
                         R"("this path needs a WebSocket upgrade",)"
                         R"("outcome":"final"})"};
    res.header_lines = "Sec-WebSocket-Version: 13\r\n";
    co_return co_await connection_.write(std::move(res), false);
  }
  boost::system::error_code closed;
  descriptor socket{connection_.socket_.release(closed)};
  if (closed)
    co_return false;
  // Otherwise a backup command could keep the connection open.
  ::fcntl(socket.get(), F_SETFD, FD_CLOEXEC);
  const auto rest = connection_.buffer_.data();
  const auto* early = static_cast<const std::byte*>(rest.data());
  upgraded_socket x{.socket = std::move(socket),
                    .peer = {connection_.peer_, connection_.peer_port_},
                    .tls = std::move(connection_.tls_),
                    .upgrade = std::move(upgrade),
                    .early = {early, early + rest.size()}};
  if (!shared_.options.adopt_socket(std::move(x)))
    shared_.complain(connection_.peer_, connection_.forwarded_,
                     "too many connections");
  co_return false;
}

} // namespace jindou::actors::http
