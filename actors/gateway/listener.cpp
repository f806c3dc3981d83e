#include "actors/gateway/listener.hpp"

#include "actors/basics/log.hpp"
#include "messages/system/numbers.hpp"

#include <cerrno>
#include <cstdint>
#include <future>
#include <sys/socket.h>
#include <system_error>
#include <utility>

namespace asio = boost::asio;
using asio::ip::tcp;

namespace jindou::actors {

namespace {

/// The number of connections accepted before the other sockets get a turn.
/// Accepting must be faster than logging in. Otherwise clients wait in the
/// kernel's queue, which always gives the oldest, until they have given up.
constexpr int accepts_per_turn = 128;

std::string sentence(std::string_view address, const std::string& why) {
  return "cannot listen on " + std::string{address} + ": " + why;
}

std::string to_text(const tcp::endpoint& x) {
  auto address = x.address().to_string();
  if (x.address().is_v6())
    address = '[' + address + ']';
  return address + ':' + std::to_string(x.port());
}

} // namespace

result<tcp::endpoint, std::string> parse_address(std::string_view text) {
  auto all = text;
  if (auto at = text.find("://"); at != std::string_view::npos)
    text.remove_prefix(at + 3);
  auto colon = text.rfind(':');
  if (colon == std::string_view::npos)
    return sentence(all, "no port is given");
  auto host = text.substr(0, colon);
  auto port_text = text.substr(colon + 1);
  if (host.size() > 1 && host.front() == '[' && host.back() == ']')
    host = host.substr(1, host.size() - 2);
  const auto port = parse_number<std::uint16_t>(port_text);
  if (!port)
    return sentence(all, "the port is not a number from 0 to 65535");
  boost::system::error_code ec;
  auto address = asio::ip::make_address(host, ec);
  if (ec)
    return sentence(all, "the address is not an IP address");
  return tcp::endpoint{address, *port};
}

listener::listener(std::vector<std::shared_ptr<io_loop>> loops,
                   listener_kind kind)
    : loops_(std::move(loops)), kind_(kind) {
  // nop
}

std::string listener::open(std::string_view address) {
  auto where = parse_address(address);
  if (!where)
    return where.error();
  bound_ = *where;
  socket_ = descriptor{::socket(bound_.protocol().family(),
                                SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0)};
  auto fd = socket_.get();
  auto size = static_cast<socklen_t>(bound_.size());
  const int on = 1;
  if (fd < 0 || ::setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0
      || ::bind(fd, bound_.data(), size) != 0 || ::listen(fd, SOMAXCONN) != 0
      || ::getsockname(fd, bound_.data(), &size) != 0)
    return sentence(address, std::generic_category().message(errno));
  return {};
}

void listener::start() {
  loops_.front()->poller().post([x = shared_from_this()] { x->accept(); });
}

void listener::stop() {
  std::promise<void> done;
  auto& poller = loops_.front()->poller();
  poller.post([this, &poller, &done] {
    poller.close(std::move(socket_));
    done.set_value();
  });
  done.get_future().wait();
}

std::string listener::address() const {
  return to_text(bound_);
}

void listener::accept() {
  if (socket_.get() >= 0
      && !loops_.front()->poller().await(socket_.get(), socket_poller::readable,
                                         *this))
    pause(errno);
}

void listener::on_ready(socket_poller::event) {
  for (int i = 0; i < accepts_per_turn; ++i) {
    tcp::endpoint peer;
    auto size = static_cast<socklen_t>(peer.capacity());
    auto fd = ::accept4(socket_.get(), peer.data(), &size,
                        SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (fd >= 0)
      on_accepted(descriptor{fd}, peer);
    else if (errno == EAGAIN)
      break;
    else if (errno != ECONNABORTED && errno != EPROTO && errno != EINTR)
      return pause(errno);
  }
  accept();
}

void listener::on_accepted(descriptor socket, const tcp::endpoint& peer) {
  if (std::exchange(paused_, false))
    log().info(
      "[gateway-accepts] the gateway accepts client connections again");
  auto& to = *loops_[next_];
  next_ = (next_ + 1) % loops_.size();
  if (!to.adopt(std::move(socket), peer, kind_))
    loops_.front()->complain(to_text(peer), "too many connections");
}

/// The process has no descriptor or memory left: waits for some to be freed.
void listener::pause(int error) {
  if (!std::exchange(paused_, true))
    log().warn(
      "[gateway-no-accept] cannot accept client connections: {}. The node "
      "keeps retrying. Check the open file limit and the free memory.",
      std::generic_category().message(error));
  loops_.front()->at_next_sweep([x = shared_from_this()] { x->accept(); });
}

} // namespace jindou::actors
