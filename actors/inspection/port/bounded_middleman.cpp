#include "actors/inspection/port/bounded_middleman.hpp"

#include "actors/basics/log.hpp"
#include "actors/basics/log_limit.hpp"
#include "actors/basics/steady_ms.hpp"
#include "messages/basics/free_descriptor.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/tls/tls_session.hpp"

#include <caf/io/basp_broker.hpp>
#include <caf/io/middleman.hpp>
#include <caf/io/network/default_multiplexer.hpp>
#include <caf/io/network/scribe_impl.hpp>

#include <algorithm>
#include <atomic>
#include <memory>
#include <optional>
#include <string_view>
#include <sys/socket.h>
#include <utility>
#include <vector>

namespace jindou::actors::inspection {

namespace {

namespace caf_net = caf::io::network;

/// Silence is counted in sweeps instead of clock time, so that a node that was
/// paused does not close all connections.
constexpr std::chrono::milliseconds sweep_interval{250};

/// One read takes at most the payload of one TLS record.
constexpr std::size_t scribe_read_bytes = 16 << 10;

/// A connection is closed if more bytes wait to be written to it. A shell reads
/// each response before it sends the next request.
constexpr std::size_t scribe_backlog_bytes_max = 4 << 20;

class bounded_scribe;

/// What the connections of a port share on CAF's network thread.
struct port_state {
  connection_rules rules;
  /// The open connections, the oldest first.
  std::vector<bounded_scribe*> open;
  /// The listening socket. Another thread sets it.
  std::atomic<int> listener{-1};
  log_limit rejections{10'000};
};

using port_state_ptr = std::shared_ptr<port_state>;

/// True for the header of a handshake with an empty payload. CAF would read the
/// payload without checking that it exists, and crash.
bool is_empty_handshake(std::string_view head) {
  return head.size() == caf::io::basp::header_size && (head[0] & ~1) == 0
         && head.find_first_not_of('\0', 4) >= 8;
}

/// One TCP connection (a "scribe" in CAF). The base class moves the bytes on
/// the socket. The broker sees only the plaintext buffers of this class.
class bounded_scribe : public caf_net::scribe_impl {
public:
  bounded_scribe(caf_net::default_multiplexer& from, caf_net::native_socket fd,
                 port_state_ptr port)
      : scribe_impl(from, fd), port_(std::move(port)) {
    auto& open = port_->open;
    open.push_back(this);
    // The search ends at this connection at the latest.
    if (open.size() > port_->rules.connections_max)
      (*std::ranges::find(open, false, &bounded_scribe::heard_))
        ->reject("too many connections");
    if (port_->rules.tls && !closed_)
      tls_.emplace(*port_->rules.tls, false, "inspection.ca-file");
  }

  bounded_scribe(const bounded_scribe&) = delete;
  bounded_scribe& operator=(const bounded_scribe&) = delete;

  ~bounded_scribe() override {
    std::erase(port_->open, this);
  }

  /// The broker always asks for an exact number of bytes.
  void configure_read(caf::io::receive_policy::config x) override {
    if (x.second > announced_bytes_max)
      reject("it announced a message larger than 1 MiB");
    wanted_ = x.second;
    scribe_impl::configure_read(
      caf::io::receive_policy::at_most(scribe_read_bytes));
  }

  std::vector<char>& rd_buf() override {
    return input_;
  }

  std::vector<char>& wr_buf() override {
    return output_;
  }

  bool consume(caf::execution_unit* unit, const void* bytes,
               std::size_t size) override {
    std::string_view rest{static_cast<const char*>(bytes), size};
    if (tls_ && !closed_)
      rest = tls_->decrypt(rest);
    while (!closed_ && !rest.empty()) {
      const auto part = rest.substr(0, wanted_ - input_.size());
      input_.insert(input_.end(), part.begin(), part.end());
      rest.remove_prefix(part.size());
      if (input_.size() == wanted_ && !pass_input(unit))
        return false;
    }
    if (tls_ && !tls_->fault().empty())
      reject(tls_->fault());
    flush(); // The TLS handshake may have to respond.
    return true;
  }

  void flush() override {
    if (stream_.wr_buf().size() > scribe_backlog_bytes_max)
      reject("it does not read");
    if (!closed_) {
      const std::string_view plain{output_.data(), output_.size()};
      const auto bytes = tls_ ? tls_->encrypt(plain) : plain;
      stream_.write(bytes.data(), bytes.size());
      scribe_impl::flush();
    }
    output_.clear();
  }

  /// Does not wait for unwritten bytes. Otherwise a peer that does not read
  /// could keep its socket, and prevent the node from stopping.
  void graceful_shutdown() override {
    const caf::io::scribe_ptr alive{this};
    shut_socket();
    // The stream holds this object until CAF stops polling the socket. That
    // never happens if CAF has not started yet, right after the accept.
    if (stream_.eventbf() == 0)
      stream_.removed_from_loop(caf_net::operation::read);
    scribe_impl::graceful_shutdown();
  }

  void sweep() {
    if (++silent_sweeps_ * sweep_interval > port_->rules.silence_max)
      reject("it was silent for too long");
  }

private:
  /// Passes a complete header or payload to the broker. Returns false if the
  /// broker wants no more input.
  bool pass_input(caf::execution_unit* unit) {
    if (is_empty_handshake({input_.data(), input_.size()})) {
      reject("its handshake is empty");
      return true;
    }
    heard_ = true;
    silent_sweeps_ = 0;
    const auto more = scribe_impl::consume(unit, input_.data(), input_.size());
    input_.clear();
    return more;
  }

  void reject(std::string_view why) {
    if (closed_)
      return;
    port_->rules.stats->add(counter::shell_connections_refused);
    if (const auto others = port_->rejections.admit(steady_ms()))
      log().info("[shell-connection-refused] closed a connection from {} to "
                 "the shell's port: {} ({} similar lines suppressed)",
                 addr(), why, *others);
    shut_socket();
  }

  /// CAF then reads the end of the stream and releases the socket.
  void shut_socket() {
    closed_ = true;
    std::erase(port_->open, this);
    ::shutdown(stream_.fd(), SHUT_RDWR);
  }

  port_state_ptr port_;
  std::optional<tls_session> tls_;
  std::vector<char> input_, output_;
  std::size_t wanted_ = 0;
  int silent_sweeps_ = 0;
  bool heard_ = false;
  bool closed_ = false;
};

class bounded_multiplexer : public caf_net::default_multiplexer {
public:
  bounded_multiplexer(caf::actor_system& system, const connection_rules& rules)
      : default_multiplexer(&system), port(std::make_shared<port_state>()) {
    port->rules = rules;
  }

  caf::io::scribe_ptr new_scribe(caf_net::native_socket fd) override {
    return caf::make_counted<bounded_scribe>(*this, fd, port);
  }

  caf::io::doorman_ptr new_doorman(caf_net::native_socket fd) override {
    port->listener = fd;
    return default_multiplexer::new_doorman(fd);
  }

  const port_state_ptr port;
};

/// A broker for CAF's network protocol (BASP) that closes silent connections.
/// CAF's own timeout would start only with the first message.
class sweeping_broker : public caf::io::basp_broker {
public:
  using basp_broker::basp_broker;

  caf::behavior make_behavior() override {
    send(this, caf::flush_atom::value);
    const caf::message_handler own{[this](caf::flush_atom) { sweep(); }};
    return own.or_else(basp_broker::make_behavior());
  }

  /// CAF's own broker keeps one actor for each peer that has ever connected.
  void learned_new_node_directly(const caf::node_id&, bool) override {
    // nop
  }

  /// Unlike other actors, a CAF broker leaves its mailbox open when it exits. A
  /// late message from itself, such as a heartbeat, would keep it alive.
  bool cleanup(caf::error&& reason, caf::execution_unit* host) override {
    close_all();
    // NOLINTNEXTLINE(bugprone-parent-virtual-call): it closes the mailbox
    return scheduled_actor::cleanup(std::move(reason), host);
  }

private:
  void sweep() {
    auto& network = abstract_broker::backend();
    const auto& port = *static_cast<bounded_multiplexer&>(network).port;
    // An idle node should wake rarely.
    delayed_send(this, sweep_interval * (port.open.empty() ? 4 : 1),
                 caf::flush_atom::value);
    // A connection removes itself from the list when it closes.
    for (auto* x : std::vector{port.open})
      x->sweep();
    const auto listener = caf::io::accept_handle::from_int(port.listener);
    has_free_descriptor() ? trigger(listener) : halt(listener);
  }
};

class bounded_middleman : public caf::io::middleman {
public:
  bounded_middleman(caf::actor_system& system, const connection_rules& rules)
      : middleman(system), backend_(system, rules) {
    // nop
  }

  caf_net::multiplexer& backend() override {
    return backend_;
  }

  /// Registers our broker first, so that CAF does not create its default one.
  void start() override {
    named_broker<sweeping_broker>(caf::atom("BASP"));
    middleman::start();
  }

private:
  bounded_multiplexer backend_;
};

} // namespace

void load_bounded_middleman(caf::actor_system_config& to,
                            const connection_rules& rules) {
  // CAF takes ownership of the module.
  to.module_factories.emplace_back([rules](caf::actor_system& system) {
    return new bounded_middleman(system, rules);
  });
}

} // namespace jindou::actors::inspection
