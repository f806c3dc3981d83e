#include "actors/http/webhooks/client/socket_connection.hpp"

#include "actors/http/webhooks/client/response_reader.hpp"
#include "actors/net/byte_stream.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <utility>

namespace jindou::actors::webhooks {

namespace {

/// A connection over a TCP socket. It resolves the host name, connects, and
/// sets up the proxy tunnel and TLS if they are needed. It then alternates
/// between writing a request and reading its response. It has no timeouts,
/// because the pool enforces the deadlines.
class socket_connection final
    : public connection,
      public std::enable_shared_from_this<socket_connection> {
public:
  socket_connection(boost::asio::io_context& io, const destinations& all,
                    const url& to, tls_context_ptr tls_context)
      : resolver_(io),
        socket_(io),
        to_(to),
        first_hop_(all.proxy.value_or(to)),
        tunnel_(all.tunnel_head(to)),
        tls_context_(std::move(tls_context)) {
    // nop
  }

  void exchange(shared_bytes request, response_fun done) override {
    request_ = std::move(request);
    done_ = std::move(done);
    if (!stream_)
      return resolve();
    error_code ignored;
    socket_.cancel(ignored); // Cancel the wait started by `stay_idle`.
    ++waits_;
    send_request();
  }

  void close() override {
    closed_ = true;
    done_ = nullptr;
    request_ = {};
    resolver_.cancel();
    error_code ignored;
    socket_.close(ignored);
  }

  bool closed() const override {
    return closed_;
  }

private:
  using tcp = boost::asio::ip::tcp;
  using error_code = boost::system::error_code;
  using verdict = byte_stream::verdict;

  void resolve() {
    auto found = [self = shared_from_this()](
                   error_code e, const tcp::resolver::results_type& all) {
      self->addresses_.assign(all.begin(), all.end());
      self->connect_next(e);
    };
    resolver_.async_resolve(first_hop_.host, std::to_string(first_hop_.port),
                            tcp::resolver::numeric_service, std::move(found));
  }

  void connect_next(error_code last) {
    if (closed_ || addresses_.empty())
      return fail("no connection: " + last.message());
    socket_.close(last);
    socket_.async_connect(
      addresses_.front(),
      [self = shared_from_this()](error_code e) { self->on_connected(e); });
    addresses_.pop_front();
  }

  void on_connected(error_code e) {
    if (e || closed_)
      return connect_next(e);
    socket_.set_option(tcp::no_delay{true}, e);
    stream_.emplace(socket_.native_handle());
    if (tunnel_.empty())
      return secure();
    auto head = as_bytes(tunnel_);
    send(shared_bytes{byte_vector(head.begin(), head.end())});
  }

  void secure() {
    if (!to_.tls)
      return send_request();
    stream_->secure(tls_context_, {});
    stream_->tls()->expect_server(to_.host);
    shake_hands();
  }

  void shake_hands() {
    auto what = stream_->tls()->shake_hands();
    if (what == verdict::done)
      return send_request();
    if (!wait_if(what, &socket_connection::shake_hands))
      fail("TLS: " + stream_->tls()->handshake_fault());
  }

  void send_request() {
    send(std::exchange(request_, {}));
  }

  void send(shared_bytes text) {
    reader_.emplace(!tunnel_.empty());
    stream_->queue().push_back(std::move(text));
    write();
  }

  /// Writes the request and then reads the response. It reads even after a
  /// write error, because a server that rejects a long body may respond and
  /// close the connection early.
  void write() {
    if (!wait_if(stream_->write().what, &socket_connection::write))
      wait_if(verdict::again, &socket_connection::read);
  }

  /// Reads only one chunk per call, so that an endless response cannot block
  /// other connections.
  void read() {
    std::array<std::byte, tls_stream::record_bytes_max> piece;
    auto got = stream_->read(piece);
    if (got.what == verdict::done
        && !reader_->take(as_text({piece.data(), got.bytes})))
      got.what = verdict::again;
    if (!wait_if(got.what, &socket_connection::read))
      on_response(reader_->finish());
  }

  void on_response(response x) {
    if (!std::exchange(tunnel_, {}).empty())
      return x.taken() ? secure()
                       : fail("the proxy opens no tunnel: status "
                              + std::to_string(x.status));
    auto done = std::exchange(done_, nullptr);
    if (x.status != 0 && reader_->keeps_alive() && !stream_->has_unwritten())
      wait_if(verdict::again, &socket_connection::stay_idle);
    else
      close();
    done(std::move(x));
  }

  /// Closes an idle connection as soon as data arrives on it. Otherwise that
  /// data would be mistaken for the response to the next request.
  void stay_idle() {
    std::array<std::byte, tls_stream::record_bytes_max> piece;
    if (!wait_if(stream_->read(piece).what, &socket_connection::stay_idle))
      close();
  }

  /// If `what` means that the socket is not ready, schedules `next` for when it
  /// is ready and returns true. Otherwise returns false.
  bool wait_if(verdict what, void (socket_connection::*next)()) {
    if (what != verdict::again && what != verdict::again_write)
      return false;
    socket_.async_wait(
      what == verdict::again ? tcp::socket::wait_read : tcp::socket::wait_write,
      [self = shared_from_this(), next, mine = ++waits_](error_code) {
        if (!self->closed_ && mine == self->waits_)
          (*self.*next)();
      });
    return true;
  }

  void fail(std::string why) {
    auto done = std::exchange(done_, nullptr);
    close();
    if (done)
      done({.failure = std::move(why)});
  }

  tcp::resolver resolver_;
  tcp::socket socket_;
  url to_;
  url first_hop_;
  /// The CONNECT request for the proxy. It is cleared when the proxy has
  /// responded.
  std::string tunnel_;
  tls_context_ptr tls_context_;
  std::deque<tcp::endpoint> addresses_;
  std::optional<byte_stream> stream_;
  std::optional<response_reader> reader_;
  shared_bytes request_;
  response_fun done_;
  /// Counts the asynchronous waits on the socket, to identify the latest one.
  /// Handlers of earlier waits can still run after they were cancelled. They
  /// see a different count and do nothing.
  std::uint64_t waits_ = 0;
  bool closed_ = false;
};

} // namespace

std::shared_ptr<connection> make_connection(const event_loop& loop,
                                            const destinations& all,
                                            const url& to,
                                            tls_context_ptr tls_context) {
  return std::make_shared<socket_connection>(loop.context(), all, to,
                                             std::move(tls_context));
}

} // namespace jindou::actors::webhooks
