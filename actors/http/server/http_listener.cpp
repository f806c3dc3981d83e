#include "actors/http/server/http_listener.hpp"

#include "actors/http/server/http_connection.hpp"
#include "actors/http/server/http_loop.hpp"
#include "messages/raft/cache_validity.hpp"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <algorithm>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace asio = boost::asio;
using asio::ip::tcp;

/// The ports and the loops of a listener. The first loop accepts.
class http_listener::ports {
public:
  ports(const server_options& options, const service_factory& make_service)
      : loops_(make_loops(options, make_service)),
        api_(first().context()),
        monitor_(first().context()) {
    if (options.for_clients && options.disk)
      limits_.transfers = std::make_unique<transfer_service>(options.disk);
  }

  std::string open() {
    const auto& o = first().shared().options;
    auto proxies = address_list::parse(o.config->gateway.trusted_proxies);
    if (!proxies)
      return "trusted-proxies: " + proxies.error();
    auto required
      = address_list::parse(o.config->gateway.proxy_header_required);
    if (!required)
      return "proxy-header-required: " + required.error();
    for (const auto& x : loops_) {
      x->shared().proxies = *proxies;
      if (o.for_clients) {
        x->shared().proxies.add(*required);
        x->shared().header_required = *required;
      }
    }
    if (o.for_moderators)
      return open(monitor_, o.monitor_address, o.monitor_port);
    auto failed = open(api_, o.api_address, o.api_port);
    if (!failed.empty() || o.for_clients)
      return failed;
    return open(monitor_, o.monitor_address, o.monitor_port);
  }

  void start() {
    const auto& o = first().shared().options;
    if (const auto url = parse_bucket_url(o.config->node.public_url);
        url && o.adopt_socket) {
      for (const auto& x : loops_)
        x->shared().public_prefix = url->path;
      limits_.proxy_mistakes.emplace(
        proxy_check{*url, api_port_, o.certificate != nullptr});
    }
    first().launch(
      accept(api_, o.for_clients ? http_port::client : http_port::api));
    first().launch(accept(monitor_, http_port::monitor));
    if (limits_.transfers)
      first().launch(limits_.transfers->watch_space());
    for (const auto& x : loops_)
      x->start();
  }

  void stop() {
    post_stop();
    for (const auto& x : loops_)
      x->join();
    if (limits_.transfers)
      limits_.transfers->stop();
    for (const auto& x : loops_)
      x->shared().gate->close();
  }

  void post_stop() {
    if (!std::exchange(stop_posted_, true))
      first().shared().gate->post([this] { begin_stop(); });
  }

  std::uint16_t api_port() const {
    return api_port_;
  }

  std::uint16_t monitor_port() const {
    return monitor_port_;
  }

private:
  using loop_list = std::vector<std::unique_ptr<http_loop>>;

  loop_list make_loops(const server_options& options,
                       const service_factory& make_service) {
    loop_list res;
    for (const auto& time : options.threads)
      res.push_back(
        std::make_unique<http_loop>(options, limits_, make_service(), time));
    return res;
  }

  http_loop& first() const {
    return *loops_.front();
  }

  /// A stalled loop closes no connection, so it soon gets no further ones.
  http_loop& emptiest() const {
    return **std::ranges::min_element(
      loops_, {}, [](const auto& x) { return x->shared().connections.load(); });
  }

  std::string open(tcp::acceptor& at, const std::string& address,
                   std::uint16_t port) {
    boost::system::error_code ec;
    auto ip = asio::ip::make_address(address, ec);
    tcp::endpoint where{ip, port};
    if (!ec)
      at.open(where.protocol(), ec);
    if (!ec)
      at.set_option(tcp::acceptor::reuse_address{true}, ec);
    if (!ec)
      at.bind(where, ec);
    if (!ec)
      at.listen(asio::socket_base::max_listen_connections, ec);
    if (!ec)
      at.non_blocking(true, ec);
    if (!ec) // Otherwise `accept` would block after an aborted connection.
      at.set_option(tcp::acceptor::enable_connection_aborted{true}, ec);
    if (ec)
      return "cannot listen on " + address + ":" + std::to_string(port) + ": "
             + ec.message();
    (&at == &api_ ? api_port_ : monitor_port_) = at.local_endpoint(ec).port();
    return {};
  }

  /// A request also waits in the queue of connections that are not accepted.
  /// The queue is at most `max_listen_connections` long. After that many
  /// connections, or an empty queue, all further ones are younger than `mark`.
  asio::awaitable<void> accept(tcp::acceptor& at, http_port port) {
    auto arrived = boot_clock_ms();
    auto mark = arrived;
    for (int count = 0; at.is_open();) {
      const auto now = boot_clock_ms();
      auto ec = accept_one(at, port, arrived);
      if (ec == asio::error::would_block) {
        co_await at.async_wait(tcp::acceptor::wait_read,
                               asio::redirect_error(asio::use_awaitable, ec));
        arrived = mark = first().shared().arrivals.arrival(now, now);
        count = 0;
      } else if (ec) {
        co_await pause(); // most likely out of file descriptors
      } else {
        if (++count > asio::socket_base::max_listen_connections) {
          arrived = std::exchange(mark, now);
          count = 0;
        }
        co_await asio::post(first().context(), asio::use_awaitable);
      }
    }
  }

  boost::system::error_code accept_one(tcp::acceptor& at, http_port port,
                                       std::int64_t arrived_ms) {
    auto& to = emptiest();
    tcp::socket socket{to.context()};
    boost::system::error_code ec;
    at.accept(socket, ec);
    if (ec)
      return ec;
    if (port == http_port::client || to.has_place(port))
      serve(to, std::move(socket), port, arrived_ms);
    else
      to.shared().note_full_port(socket.remote_endpoint(ec).address());
    return {};
  }

  asio::awaitable<void> pause() {
    boost::system::error_code ec;
    asio::steady_timer timer{first().context(), std::chrono::milliseconds{100}};
    co_await timer.async_wait(asio::redirect_error(asio::use_awaitable, ec));
  }

  /// The limits of the client API apply here, in the order of the connections.
  void serve(http_loop& on, tcp::socket socket, http_port port,
             std::int64_t arrived_ms) {
    boost::system::error_code ec;
    socket.set_option(tcp::no_delay{true}, ec);
    auto x = std::make_shared<http_connection>(std::move(socket), port,
                                               on.shared(), arrived_ms);
    if (port == http_port::client && !x->enter_client_port())
      return;
    if (&on == &first())
      on.serve(x);
    else
      on.shared().gate->post([&on, given = std::move(x)] { on.serve(given); });
  }

  /// A loop gets this task after its last connection.
  void begin_stop() {
    boost::system::error_code ec;
    api_.close(ec);
    monitor_.close(ec);
    for (const auto& x : loops_)
      x->shared().gate->post([loop = x.get()] { loop->begin_stop(); });
  }

  // Each of these uses the previous one until it is destroyed.
  listener_limits limits_;
  loop_list loops_;
  tcp::acceptor api_;
  tcp::acceptor monitor_;
  bool stop_posted_ = false;
  std::uint16_t api_port_ = 0;
  std::uint16_t monitor_port_ = 0;
};

http_listener::http_listener(std::unique_ptr<ports> x) : ports_(std::move(x)) {
  // nop
}

http_listener::~http_listener() {
  stop();
}

result<std::unique_ptr<http_listener>, std::string>
http_listener::start(const server_options& options,
                     const service_factory& make_service) {
  auto made = std::make_unique<ports>(options, make_service);
  auto failed = made->open();
  if (!failed.empty())
    return failed;
  made->start();
  return std::unique_ptr<http_listener>{new http_listener{std::move(made)}};
}

std::uint16_t http_listener::api_port() const {
  return ports_->api_port();
}

std::uint16_t http_listener::monitor_port() const {
  return ports_->monitor_port();
}

void http_listener::begin_stop() {
  ports_->post_stop();
}

void http_listener::stop() {
  ports_->stop();
}

} // namespace jindou::actors::http
