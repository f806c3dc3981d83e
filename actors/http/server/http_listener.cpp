#include "actors/http/server/http_listener.hpp"

#include "actors/basics/log.hpp"
#include "actors/basics/net/loop_gate.hpp"
#include "actors/http/server/http_connection.hpp"
#include "messages/raft/cache_validity.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <exception>
#include <pthread.h>
#include <thread>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace asio = boost::asio;
using asio::ip::tcp;

namespace {

void log_thrown(const std::exception_ptr& thrown) {
  try {
    if (thrown)
      std::rethrow_exception(thrown);
  } catch (const std::exception& e) {
    log().error("[http-connection-threw] an HTTP connection was closed after "
                "an exception: {}",
                e.what());
  }
}

const char* http_thread_name(const server_options& x) {
  if (x.for_clients)
    return "jindou-clients";
  return x.for_moderators ? "jindou-moderate" : "jindou-http";
}

} // namespace

/// The loop, its thread and what runs on it.
class http_listener::loop {
public:
  loop(const server_options& options, std::unique_ptr<http_service> service)
      : api_(io_), monitor_(io_), tick_(io_), arrival_timer_(io_) {
    shared_.options = options;
    shared_.service = std::move(service);
    shared_.gate = std::make_shared<asio_gate>(io_);
    shared_.arrivals = arrival_clock{boot_clock_ms()};
    if (options.for_clients && options.disk)
      shared_.transfers = std::make_unique<transfer_service>(io_, options.disk);
  }

  ~loop() {
    shared_.gate->close();
  }

  std::string open() {
    const auto& o = shared_.options;
    auto proxies = address_list::parse(o.config->gateway.trusted_proxies);
    if (!proxies)
      return "trusted-proxies: " + proxies.error();
    shared_.proxies = *std::move(proxies);
    auto required
      = address_list::parse(o.config->gateway.proxy_header_required);
    if (!required)
      return "proxy-header-required: " + required.error();
    if (o.for_clients) {
      shared_.proxies.add(*required);
      shared_.header_required = *std::move(required);
    }
    if (o.for_moderators)
      return open(monitor_, o.monitor_address, o.monitor_port);
    auto failed = open(api_, o.api_address, o.api_port);
    if (!failed.empty() || o.for_clients)
      return failed;
    return open(monitor_, o.monitor_address, o.monitor_port);
  }

  void start() {
    const auto& o = shared_.options;
    if (const auto url = parse_bucket_url(o.config->node.public_url);
        url && o.adopt_socket) {
      shared_.public_prefix = url->path;
      shared_.proxy_mistakes.emplace(*url, api_port_, o.certificate != nullptr);
    }
    launch(accept(api_, shared_.options.for_clients ? http_port::client
                                                    : http_port::api));
    launch(accept(monitor_, http_port::monitor));
    if (shared_.transfers)
      launch(shared_.transfers->watch_space());
    tick_arrivals();
    thread_ = std::thread{[this] {
      pthread_setname_np(pthread_self(), http_thread_name(shared_.options));
      io_.run();
    }};
  }

  void stop() {
    if (!thread_.joinable())
      return;
    post_stop();
    thread_.join();
    if (shared_.transfers)
      shared_.transfers->stop();
    shared_.gate->close();
  }

  void post_stop() {
    if (!std::exchange(stop_posted_, true))
      shared_.gate->post([this] { begin_stop(); });
  }

  std::uint16_t api_port() const {
    return api_port_;
  }

  std::uint16_t monitor_port() const {
    return monitor_port_;
  }

private:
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

  void launch(asio::awaitable<void> x) {
    asio::co_spawn(io_, std::move(x), log_thrown);
  }

  void tick_arrivals() {
    const auto now = boot_clock_ms();
    shared_.arrivals.tick(now);
    std::erase_if(shared_.busy, [now](const auto& weak) {
      const auto x = weak.lock();
      return !x || !x->note_arrivals(now);
    });
    arrival_timer_.expires_after(
      std::chrono::milliseconds{arrival_clock::period_ms});
    arrival_timer_.async_wait([this](boost::system::error_code ec) {
      if (!ec)
        tick_arrivals();
    });
  }

  /// A request also waits in the queue of connections that are not accepted.
  /// The queue is at most `max_listen_connections` long. After that many
  /// connections, or an empty queue, all further ones are younger than `mark`.
  asio::awaitable<void> accept(tcp::acceptor& at, http_port port) {
    auto arrived = boot_clock_ms();
    auto mark = arrived;
    for (int count = 0; at.is_open();) {
      boost::system::error_code ec;
      const auto now = boot_clock_ms();
      auto socket = at.accept(ec);
      if (ec == asio::error::would_block) {
        co_await at.async_wait(tcp::acceptor::wait_read,
                               asio::redirect_error(asio::use_awaitable, ec));
        arrived = mark = shared_.arrivals.arrival(now, now);
        count = 0;
      } else if (ec) {
        co_await pause(); // most likely out of file descriptors
      } else {
        if (port == http_port::client || has_place(port))
          serve(std::move(socket), port, arrived);
        else
          shared_.note_full_port(socket.remote_endpoint(ec).address());
        if (++count > asio::socket_base::max_listen_connections) {
          arrived = std::exchange(mark, now);
          count = 0;
        }
        co_await asio::post(io_, asio::use_awaitable);
      }
    }
  }

  asio::awaitable<void> pause() {
    boost::system::error_code ec;
    asio::steady_timer timer{io_, std::chrono::milliseconds{100}};
    co_await timer.async_wait(asio::redirect_error(asio::use_awaitable, ec));
  }

  /// Returns true if `port` can take another connection. If the port is full,
  /// this closes its oldest anonymous connection, so that silent connections
  /// cannot lock out the back end or a health probe.
  bool has_place(http_port port) {
    const auto& o = shared_.options;
    const auto most
      = port == http_port::api ? o.connections_max : o.monitor_connections_max;
    if (shared_.connections < most)
      return true;
    std::size_t count = 0;
    std::shared_ptr<http_connection> oldest;
    for (const auto& weak : open_) {
      const auto x = weak.lock();
      if (!x || !x->is_open_at(port))
        continue;
      ++count;
      if (!oldest && x->is_anonymous())
        oldest = x;
    }
    if (count >= most && oldest)
      oldest->evict();
    return count < most || oldest;
  }

  void serve(tcp::socket socket, http_port port, std::int64_t arrived_ms) {
    boost::system::error_code ec;
    socket.set_option(tcp::no_delay{true}, ec);
    auto connection = std::make_shared<http_connection>(std::move(socket), port,
                                                        shared_, arrived_ms);
    if (port == http_port::client && !connection->enter_client_port())
      return;
    if (open_.size() >= 2 * shared_.connections)
      std::erase_if(open_, [](const auto& x) { return x.expired(); });
    open_.push_back(connection);
    launch(connection->run());
  }

  void begin_stop() {
    boost::system::error_code ec;
    shared_.stopping = true;
    api_.close(ec);
    monitor_.close(ec);
    stop_at_ = std::chrono::steady_clock::now() + shared_.options.times.stop;
    await_end();
  }

  void await_end() {
    if (shared_.connections == 0
        || std::chrono::steady_clock::now() >= stop_at_) {
      io_.stop();
      return;
    }
    for (const auto& x : open_)
      if (auto connection = x.lock())
        connection->finish();
    tick_.expires_after(std::chrono::milliseconds{5});
    tick_.async_wait([this](boost::system::error_code) { await_end(); });
  }

  http_shared shared_;
  std::vector<std::weak_ptr<http_connection>> open_;
  bool stop_posted_ = false;
  std::uint16_t api_port_ = 0;
  std::uint16_t monitor_port_ = 0;
  std::chrono::steady_clock::time_point stop_at_;
  // Destroyed before what stands above: its handlers own the connections.
  asio::io_context io_{1};
  tcp::acceptor api_;
  tcp::acceptor monitor_;
  asio::steady_timer tick_;
  asio::steady_timer arrival_timer_;
  std::thread thread_;
};

http_listener::http_listener(std::unique_ptr<loop> l) : loop_(std::move(l)) {
  // nop
}

http_listener::~http_listener() {
  stop();
}

result<std::unique_ptr<http_listener>, std::string>
http_listener::start(const server_options& options,
                     std::unique_ptr<http_service> service) {
  auto made = std::make_unique<loop>(options, std::move(service));
  auto failed = made->open();
  if (!failed.empty())
    return failed;
  made->start();
  return std::unique_ptr<http_listener>{new http_listener{std::move(made)}};
}

std::uint16_t http_listener::api_port() const {
  return loop_->api_port();
}

std::uint16_t http_listener::monitor_port() const {
  return loop_->monitor_port();
}

void http_listener::begin_stop() {
  loop_->post_stop();
}

void http_listener::stop() {
  loop_->stop();
}

} // namespace jindou::actors::http
