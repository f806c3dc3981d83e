#include "actors/basics/http_client/transfer_runner.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>

#include <algorithm>
#include <array>
#include <limits>
#include <sys/epoll.h>

namespace jindou::actors::outbound {

namespace {

using descriptor = boost::asio::posix::stream_descriptor;

constexpr auto no_timer_ms = std::numeric_limits<std::int64_t>::max();

CURLM* make_multi() {
  [[maybe_unused]] static const auto once = curl_global_init(CURL_GLOBAL_ALL);
  return curl_multi_init();
}

/// Applies the events for which libcurl waits to the epoll instance `to`.
int watch_socket(CURL*, curl_socket_t socket, int wanted, void* to, void*) {
  auto epoll = static_cast<descriptor*>(to)->native_handle();
  epoll_event x{};
  x.data.fd = socket;
  if ((wanted & CURL_POLL_IN) != 0)
    x.events |= EPOLLIN;
  if ((wanted & CURL_POLL_OUT) != 0)
    x.events |= EPOLLOUT;
  if (wanted == CURL_POLL_REMOVE)
    epoll_ctl(epoll, EPOLL_CTL_DEL, socket, &x);
  else if (epoll_ctl(epoll, EPOLL_CTL_ADD, socket, &x) != 0)
    epoll_ctl(epoll, EPOLL_CTL_MOD, socket, &x);
  // An error would end all transfers. Without it, only this one times out.
  return 0;
}

} // namespace

struct transfer_runner::parts {
  struct entry {
    const transfer* what;
    finish_fun done;
  };

  /// An epoll instance with the sockets of libcurl. The loop waits only for
  /// this descriptor, so Asio never holds a socket that libcurl has closed.
  descriptor sockets;
  std::unique_ptr<CURLM, CURLMcode (*)(CURLM*)> multi{make_multi(),
                                                      curl_multi_cleanup};
  std::map<CURL*, entry> running = {};
  /// The time of the next call for the transfers that are connecting.
  std::optional<std::int64_t> next_round_ms = {};
  bool waiting = false;
  bool limits_connections = false;
};

transfer_runner::transfer_runner(const event_loop& loop)
    : parts_(std::make_unique<parts>(
        parts{descriptor{loop.context(), epoll_create1(EPOLL_CLOEXEC)}})) {
  auto* multi = parts_->multi.get();
  curl_multi_setopt(multi, CURLMOPT_SOCKETFUNCTION, watch_socket);
  curl_multi_setopt(multi, CURLMOPT_SOCKETDATA, &parts_->sockets);
}

transfer_runner::~transfer_runner() = default;

void transfer_runner::limit_host_connections(long count, long streams) {
  curl_multi_setopt(parts_->multi.get(), CURLMOPT_MAX_CONCURRENT_STREAMS,
                    streams);
  curl_multi_setopt(parts_->multi.get(), CURLMOPT_MAX_HOST_CONNECTIONS, count);
  parts_->limits_connections = true;
}

bool transfer_runner::add(const transfer& x, finish_fun done) {
  if (curl_multi_add_handle(parts_->multi.get(), x.handle()) != CURLM_OK)
    return false;
  parts_->running[x.handle()] = {&x, std::move(done)};
  return true;
}

void transfer_runner::remove(const transfer& x) {
  if (parts_->running.erase(x.handle()) != 0)
    curl_multi_remove_handle(parts_->multi.get(), x.handle());
}

std::int64_t transfer_runner::step(std::int64_t now_ms) {
  if (!parts_->waiting)
    await_sockets();
  long wait_ms = -1;
  curl_multi_timeout(parts_->multi.get(), &wait_ms);
  if (wait_ms == 0)
    advance(CURL_SOCKET_TIMEOUT);
  return std::min(wait_ms < 0 ? no_timer_ms : wait_ms,
                  advance_connecting(now_ms));
}

/// When libcurl 7.88 gives up an address, it sets no timer for the next one,
/// and the transfer would wait until its deadline. So all transfers are called
/// periodically while any of them has no connection. With a limit of
/// connections, a transfer can also wait for one again unnoticed, after a
/// GOAWAY.
std::int64_t transfer_runner::advance_connecting(std::int64_t now_ms) {
  auto& next_ms = parts_->next_round_ms;
  auto connected = [](const auto& x) { return x.second.what->connected(); };
  const auto all_connected = std::ranges::all_of(parts_->running, connected);
  if (parts_->running.empty()
      || (all_connected && !parts_->limits_connections)) {
    next_ms.reset();
    return no_timer_ms;
  }
  if (!next_ms)
    next_ms = now_ms + (all_connected ? 100 : 10);
  if (now_ms < *next_ms)
    return *next_ms - now_ms;
  next_ms.reset();
  int ignored = 0;
  // This function is deprecated, but no other one calls a transfer that has
  // neither a socket nor a timer and then reports its new socket.
  curl_multi_socket_all(parts_->multi.get(), &ignored);
  report_finished();
  return 0;
}

void transfer_runner::await_sockets() {
  auto on_ready = [this](boost::system::error_code) {
    parts_->waiting = false;
    std::array<epoll_event, 64> ready{};
    auto count = epoll_wait(parts_->sockets.native_handle(), ready.data(),
                            ready.size(), 0);
    for (int i = 0; i < count; ++i)
      advance(ready[i].data.fd);
  };
  parts_->waiting = true;
  parts_->sockets.async_wait(descriptor::wait_read, on_ready);
}

void transfer_runner::advance(curl_socket_t socket) {
  int ignored = 0;
  // Without event flags, libcurl checks the socket itself. It then finds the
  // early response of a server that rejects a long body, before it writes more.
  curl_multi_socket_action(parts_->multi.get(), socket, 0, &ignored);
  report_finished();
}

void transfer_runner::report_finished() {
  int ignored = 0;
  while (const auto* x = curl_multi_info_read(parts_->multi.get(), &ignored)) {
    auto done = std::move(parts_->running.at(x->easy_handle).done);
    done(CURLcode{x->data.result});
  }
}

} // namespace jindou::actors::outbound
