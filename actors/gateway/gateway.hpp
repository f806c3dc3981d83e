#pragma once

#include "actors/basics/net/tls_context.hpp"
#include "actors/gateway/gateway_options.hpp"
#include "messages/basics/reply.hpp"
#include "messages/wire/reason.hpp"

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {

struct listener_kind;
class io_loop;
class listener;
struct gateway_state;
struct upgraded_socket;

/// Where clients connect: io threads and the addresses they listen on. Made,
/// started and stopped by one thread, the node's.
class gateway {
public:
  explicit gateway(gateway_options options);
  gateway(const gateway&) = delete;
  gateway& operator=(const gateway&) = delete;
  ~gateway();

  /// Binds all addresses and starts the threads. Returns what is wrong, empty
  /// if nothing; then nothing has been started.
  std::string start();

  /// Returns the bound addresses with their real ports, empty if off.
  std::string tcp_address() const;
  std::string ws_address() const;
  std::string tls_address() const;
  std::string wss_address() const;

  /// Reads certificate and key again, for connections that begin from now on.
  /// Returns what is wrong, empty if nothing; then the old ones stay in use.
  std::string reload_certificates();

  /// Returns the current certificate, or null without TLS. Any thread may call
  /// this.
  tls_context_ptr certificate() const;

  /// Takes over a WebSocket of the public port, as if a listener had accepted
  /// it. After `stop_accepting`, it closes the socket. Any thread may call
  /// this. Errors: false if the gateway or the address has too many
  /// connections.
  bool adopt(upgraded_socket x);

  /// Responds when each I/O thread has read its sockets again. The result is
  /// true if a client has sent more than its session could take. Any thread may
  /// call this.
  void check_input(reply_ptr<bool> done);

  /// Open connections.
  std::size_t connection_count() const;

  /// Closes the listeners; connections go on.
  void stop_accepting();

  /// Reads no more from any client; what they are owed is still written.
  void stop_reading();

  /// Closes all sessions in waves (see `close_waves`) that take at most `time`,
  /// and returns when the last wave has started. A session is served until its
  /// wave, and then still gets the responses to all requests that were read.
  /// `serves` is called before each wave. If it returns false, waiting is of no
  /// use to the clients, so that wave is the last one.
  void close_in_waves(std::chrono::milliseconds time,
                      const std::function<bool()>& serves);

  /// Closes every session as `session::close` does.
  void close_all(wire::reason why, std::string_view text,
                 std::chrono::milliseconds linger);

  /// Waits until all connections are closed and their users know, at most for
  /// `deadline`, then ends the threads. False: some had to be cut off.
  bool join(std::chrono::milliseconds deadline);

private:
  std::string read_proxies();
  std::string open_all();
  std::string open(listener_kind kind, const std::string& address);
  std::string address_of(listener_kind kind) const;
  bool has_tls() const;

  std::shared_ptr<gateway_state> state_;
  std::vector<std::shared_ptr<io_loop>> loops_;
  std::vector<std::shared_ptr<listener>> listeners_;
  std::mutex adopting_mx_;
  /// While it is true, `loops_` does not change.
  bool adopting_ = false;
  std::size_t adopted_ = 0;
};

} // namespace jindou::actors
