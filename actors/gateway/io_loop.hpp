#pragma once

#include "actors/basics/log_limit.hpp"
#include "actors/basics/net/address_list.hpp"
#include "actors/basics/net/socket_poller.hpp"
#include "actors/basics/net/tls_context.hpp"
#include "actors/gateway/bulk_line.hpp"
#include "actors/gateway/frame_share.hpp"
#include "actors/gateway/gateway_options.hpp"
#include "actors/gateway/logins/connection_gate.hpp"
#include "actors/gateway/logins/login_scheduler.hpp"
#include "actors/gateway/slice_queue.hpp"
#include "actors/sessions/recv_memory.hpp"
#include "messages/pools/session.hpp"
#include "messages/scheduling/hand_over.hpp"

#include <boost/asio/ip/tcp.hpp>

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

namespace jindou::actors {

class session_port;
struct upgraded_socket;

/// What the clients of an address speak below their frames.
struct listener_kind {
  bool websocket = false;
  bool tls = false;

  friend bool operator==(const listener_kind&, const listener_kind&) = default;
};

/// What all io threads share.
struct gateway_state {
  explicit gateway_state(gateway_options x)
      : options(std::move(x)), gate(options.config, options.files_max) {
    // nop
  }

  /// Whether more waits for all clients than may.
  bool crowded() const {
    return recv_memory::bytes() > config().recv_bytes_max;
  }

  /// Section [gateway] as it is in force now.
  const option_sections::gateway& config() const {
    return options.config->gateway;
  }

  std::size_t threads() const {
    return config().io_threads > 0 ? config().io_threads
                                   : options.default_threads;
  }

  /// What TLS connections begin with from now on.
  tls_context_ptr tls() const {
    std::lock_guard guard{mx_};
    return current_tls_;
  }

  void use(tls_context_ptr x) {
    std::lock_guard guard{mx_};
    current_tls_.swap(x);
  }

  const gateway_options options;
  connection_gate gate;
  frame_shares shares;
  std::atomic<std::uint64_t> accepted{0}; // connections
  /// Whom a new connection of `peer` counts for: the client, of whom we hear
  /// later if it comes through a proxy.
  connection_gate::origin
  origin_of(const boost::asio::ip::address& peer) const {
    if (proxies.contains(peer))
      return std::nullopt;
    return plain_address(peer);
  }

  /// Whose PROXY headers and forwarded addresses count, and those of them that
  /// must send a PROXY header. Set before the start.
  address_list proxies;
  address_list header_required;

private:
  mutable std::mutex mx_;
  tls_context_ptr current_tls_;
};

/// One io thread: its sockets, its sessions and what they borrow while they
/// work (an idle session holds no buffer). In the gateway, "the io thread" is
/// whichever thread holds the lock of the poller. A thread that has nothing
/// else to do takes it to write a few responses, instead of waking the loop.
class io_loop : public io_port,
                public scheduling::follow_up,
                public std::enable_shared_from_this<io_loop> {
public:
  explicit io_loop(std::shared_ptr<gateway_state> state);
  ~io_loop() override;

  /// Starts the thread. `number` counts the I/O threads from 0.
  void start(std::size_t number);

  /// Ends the thread; sessions that are left lose their sockets. Not from the
  /// io thread.
  void stop();

  // -- any thread -------------------------------------------------------------

  void wake(std::vector<session_ptr> dirty) override;
  void wake_watchers(std::vector<session_ptr> dirty) override;

  /// Takes over an accepted socket. `upgraded` has the rest of a connection
  /// from the public port. Returns false, and closes the socket, if the gate is
  /// full.
  bool adopt(descriptor socket, const boost::asio::ip::tcp::endpoint& peer,
             listener_kind kind,
             std::shared_ptr<upgraded_socket> upgraded = {});

  /// Reads the sockets again, and then calls `on_rest` if a session still has
  /// input.
  void check_input(std::function<void()> on_rest);

  /// Reads no more.
  void stop_reading();

  /// Dismisses this thread's share of the sessions for the next wave of a
  /// shutdown. `waves_left` includes that wave.
  void close_wave(std::size_t waves_left);

  /// Closes all sessions as `session::close` does.
  void close_all(wire::reason why, std::string text,
                 std::chrono::milliseconds linger);

  /// `n` SENDs of a session in bulk are answered.
  void answered_in_bulk(std::size_t n);

  /// Tells the user of `x` that its socket is gone, again and again until that
  /// is taken.
  void report_later(std::shared_ptr<session_port> x);

  socket_poller& poller() {
    return poller_;
  }

  gateway_state& state() {
    return *state_;
  }

  const gateway_options& options() const {
    return state_->options;
  }

  const option_sections::gateway& config() const {
    return state_->config();
  }

  metrics& stats() {
    return *state_->options.stats;
  }

  // -- io thread: for its sessions --------------------------------------------

  /// Where a read goes; used up before the handler returns.
  std::array<std::byte, 64 << 10>& read_buffer() {
    return *read_buffer_;
  }

  bool reading() const {
    return reading_;
  }

  /// Says in the log what a client is refused, if that was not said of late.
  /// `what` is a literal: with `why` it is the kind of the line.
  void complain(const std::string& remote_address, std::string_view what,
                errc why = errc::none, std::string_view uid = {});

  /// The same, and counts it.
  void complain(counter as, const session_transport& of,
                std::string_view what) {
    stats().add(as);
    complain(of.remote_address, what);
  }

  /// Says in the log that a proxy names a client by what is no address, if that
  /// was not said of late.
  void note_unreadable(const std::string& proxy, std::string_view forwarded);

  /// Has `x` swept at every tick until it says that it needs no such care.
  void watch(client_session_ptr x);

  /// Drops a session whose socket is closed.
  void forget(client_session& x);

  /// What the sessions of this thread that send much share.
  bulk_line<client_session_ptr>& bulk() {
    return bulk_;
  }

  /// Has `x` go on when its turn comes. `little`: that is what it has to send.
  /// False: it need not wait.
  bool wait_in_bulk(client_session_ptr x, bool little);

  /// Somebody sent who does so now and then: floods have the narrow window for
  /// a while, at once on this thread and from the next sweep on others.
  void protect_others();

  /// Decides when the new connections of this thread continue.
  login_scheduler& logins() {
    return logins_;
  }

  /// Runs `f` once, at the next periodic check for timeouts.
  void at_next_sweep(std::function<void()> f);

private:
  void run(scheduling::busy_time& awake);
  void run_here() override;
  void hand_over() override;
  bool others_send(std::int64_t now_ms) const;
  void size_bulk_window();
  void admit_bulk();
  void flush();
  void sweep();
  void sweep_watched(std::int64_t now);
  void sweep_share(std::int64_t now);
  void report_again();

  std::shared_ptr<gateway_state> state_;
  socket_poller poller_;
  std::atomic<bool> running_{true};
  std::atomic<bool> yields_{false}; // After a small slice of a large push.
  std::thread thread_;

  // io thread only
  std::unique_ptr<std::array<std::byte, 64 << 10>> read_buffer_;
  std::vector<client_session_ptr> sessions_;
  std::vector<client_session_ptr> watched_;
  login_scheduler logins_{poller_, state_->options};
  std::vector<std::function<void()>> at_next_sweep_;
  bulk_line<client_session_ptr> bulk_;
  std::size_t cursor_ = 0; // next of `sessions_` to sweep
  log_limits<std::pair<std::string_view, errc>> complaints_{1'000};
  bool reading_ = true;
  bool after_last_wave_ = false;

  std::mutex mx_;
  std::vector<session_ptr> dirty_;
  std::deque<session_ptr> fanned_out_; // The receivers of large pushes.
  slice_queue<session_ptr> watchers_;
  std::int64_t small_slices_until_ms_ = 0;
  std::vector<std::shared_ptr<session_port>> unreported_;
  bool posted_ = false;
  bool stopped_ = false;
};

} // namespace jindou::actors
