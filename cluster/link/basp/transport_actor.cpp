#include "cluster/link/basp/transport_actor.hpp"

#include "cluster/link/basp/dialer.hpp"
#include "cluster/link/frame.hpp"
#include "messages/basics/free_descriptor.hpp"
#include "messages/scheduling/local_queue.hpp"
#include "messages/scheduling/thread_names.hpp"

#include <caf/actor_registry.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/io/network/default_multiplexer.hpp>
#include <caf/io/system_messages.hpp>
#include <caf/logger.hpp>
#include <caf/send.hpp>

#include <algorithm>
#include <exception>
#include <unistd.h>
#include <utility>

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(std::vector<jindou::peer::batch>)

namespace jindou::cluster::link {

namespace {

/// The maximum number of open connections. Above it, the oldest accepted
/// connection that has not completed its handshake is closed. Silent
/// connections therefore cannot lock out a member.
constexpr std::size_t peer_sockets_max = 32;

/// The ticks between two attempts to listen.
constexpr std::uint32_t listen_retry_ticks = 4;

/// An actor that makes one connection attempt on its own thread, sends the
/// result to `asker`, and exits.
void dialer(const peer::address& to, const caf::actor& asker) {
  scheduling::name_this_thread("link-dialer");
  auto fd = dial(to);
  caf::anon_send(asker, to.node, fd ? *fd : -1,
                 fd ? std::string{} : fd.error().text);
}

std::string exception_text(const std::exception_ptr& thrown) {
  try {
    std::rethrow_exception(thrown);
  } catch (const std::exception& e) {
    return e.what();
  }
}

} // namespace

/// The result of an attempt to listen. It owns the socket, so that the port is
/// released even if the transport actor exits during the attempt.
struct transport_actor::listen_attempt {
  listen_attempt() = default;
  listen_attempt(const listen_attempt&) = delete;

  ~listen_attempt() {
    if (fd >= 0)
      ::close(fd);
  }

  int fd = -1;
  socket_error error;
};

transport_actor::transport_actor(caf::actor_config& config,
                                 network_options options, int listener)
    : broker(config),
      options_(std::move(options)),
      listener_(listener),
      dials_(options_.listener.node, options_.members) {
  // nop
}

caf::behavior transport_actor::make_behavior() {
  set_exception_handler([this](caf::scheduled_actor*, std::exception_ptr& x) {
    options_.fatal("the peer transport threw an exception: "
                   + exception_text(x));
    return caf::make_error(caf::sec::runtime_error);
  });
  set_exit_handler([this](caf::exit_msg& x) { stop(x.reason); });
  start();
  return {
    [this](std::vector<peer::batch>& x) { on_batches(std::move(x)); },
    [this](std::string& frame) { arrived_.push_back(std::move(frame)); },
    [this](caf::receive_atom, connection on, const std::string& fault) {
      on_read(on, fault);
    },
    [this](caf::close_atom, connection on) { on_closed(on); },
    [this](caf::flush_atom) {
      flush_sent_ = false;
      end_turn();
    },
    [this](const caf::io::new_data_msg& x) { on_bytes(x); },
    [this](caf::tick_atom) { on_tick(); },
    [this](caf::open_atom) { on_listen_attempt(); },
    [this](const caf::io::data_transferred_msg& x) { on_written(x); },
    [this](const caf::io::new_connection_msg& x) { on_accepted(x.handle); },
    [this](const caf::io::connection_closed_msg& x) {
      on_socket_gone(x.handle);
    },
    [this](node_id node, int fd, const std::string& why_not) {
      on_dialled(node, fd, why_not);
    },
  };
}

void transport_actor::start() {
  transport_options x;
  x.self = options_.listener.node;
  x.members.reserve(options_.members.size());
  for (const auto& member : options_.members)
    x.members.push_back(member.node);
  x.make_handshake = options_.make_handshake;
  x.on_peer_accepted = options_.on_peer_accepted;
  x.on_list = options_.on_list;
  x.write = [this](connection on, std::string frame) {
    sockets_.at(on).send(std::move(frame));
  };
  x.close = [this](connection on) { sockets_.at(on).end(); };
  x.note = [this](const notice& what) { on_notice(what); };
  x.wake = [post = options_.port->sender()] { post({}); };
  x.receivers = options_.port->open(
    [self = caf::actor{this}](std::vector<peer::batch> batches) {
      caf::anon_send(self, std::move(batches));
    });
  transport_.emplace(std::move(x));
  system().registry().put(transport_name, caf::strong_actor_ptr{ctrl()});
  if (listener_ >= 0)
    add_doorman(listener_);
  on_tick();
}

void transport_actor::stop(const caf::error& reason) {
  stopping_ = reason;
  end_turn();
  quit_if_written(false);
}

/// CAF registers new sockets for polling only at the end of a turn of its event
/// loop, and it never frees a socket that is closed before that. So the actor
/// exits in a posted function, where it is safe to register them first.
void transport_actor::quit_if_written(bool must) {
  const auto writes = [](const auto& x) { return x.second.is_writing(); };
  if (!stopping_ || (!must && std::ranges::any_of(sockets_, writes)))
    return;
  auto reason = *std::exchange(stopping_, std::nullopt);
  backend().post([this, reason, alive = caf::actor{this}] {
    static_cast<caf::io::network::default_multiplexer&>(backend())
      .handle_internal_events();
    quit(reason);
    finalize();
  });
}

void transport_actor::try_to_listen() {
  listen_attempt_ = std::make_shared<listen_attempt>();
  system().spawn<caf::detached>(
    [to = listen_attempt_, at = options_.listener, asker = caf::actor{this}] {
      scheduling::name_this_thread("link-listener");
      if (auto fd = listen_at(at))
        to->fd = *fd;
      else
        to->error = fd.error();
      caf::anon_send(asker, caf::open_atom::value);
    });
}

void transport_actor::on_listen_attempt() {
  const auto done = std::exchange(listen_attempt_, nullptr);
  listener_ = std::exchange(done->fd, -1);
  if (listener_ >= 0)
    add_doorman(listener_);
  else if (!done->error.address_missing)
    return options_.fatal("cannot open the cluster port: " + done->error.text);
  log_.waits_for_address(done->error.text);
  options_.on_listen_delay(done->error.text);
}

void transport_actor::on_exit() {
  options_.port->close();
  system().registry().erase(transport_name);
  // Shut the sockets down. Otherwise CAF would wait forever to finish writing
  // to a peer that does not read.
  for (auto& [on, socket] : sockets_)
    socket.close_now();
  sockets_.clear();
  transport_.reset();
  // A receiver may have spawned an actor of the node's system on this thread.
  // The thread then holds that system's logger, and the destructor of that
  // system would wait for it forever.
  caf::logger::set_current_actor_system(&system());
}

bool transport_actor::cleanup(caf::error&& reason, caf::execution_unit* host) {
  close_all();
  // NOLINTNEXTLINE(bugprone-parent-virtual-call): it closes the mailbox
  return scheduled_actor::cleanup(std::move(reason), host);
}

connection transport_actor::adopt(caf::io::connection_handle handle,
                                  node_id dialled) {
  sockets_.try_emplace(++connections_, *this, handle, dialled,
                       options_.tls().get());
  return connections_;
}

transport_actor::socket_map::iterator
transport_actor::socket_of(caf::io::connection_handle handle) {
  return std::ranges::find_if(
    sockets_, [&handle](auto& x) { return x.second.is_on(handle); });
}

void transport_actor::on_accepted(caf::io::connection_handle handle) {
  transport_->accepted(adopt(handle, 0));
  auto left = sockets_.size();
  for (auto& [on, socket] : sockets_)
    if (left > peer_sockets_max && !socket.linked && socket.dialled_node == 0) {
      socket.close_now();
      transport_->rejected(on, "too many connections wait for their handshake");
      --left;
    }
  end_turn();
}

void transport_actor::on_dialled(node_id node, int fd,
                                 const std::string& why_not) {
  if (fd >= 0) {
    transport_->dialled(adopt(add_scribe(fd), node), node);
    return end_turn();
  }
  dials_.ended(node);
  transport_->unreachable(node, why_not);
  if (dials_.keeps_failing(node))
    log_.unreachable(node, why_not);
}

void transport_actor::on_bytes(const caf::io::new_data_msg& x) {
  auto& [on, socket] = *socket_of(x.handle);
  // CAF puts each whole frame into the mailbox, on this thread.
  auto fault = socket.receive({x.buf.data(), x.buf.size()});
  socket.on_read_queued();
  caf::anon_send(caf::actor{this}, caf::receive_atom::value, on,
                 std::move(fault));
}

void transport_actor::on_read(connection on, const std::string& fault) {
  // CAF completes a pause only at the end of a turn of its event loop, and
  // ignores a resumption before that. A posted function runs afterwards.
  if (sockets_.at(on).on_read_handled())
    backend().post([this, on, alive = caf::actor{this}] {
      if (const auto x = sockets_.find(on); x != sockets_.end())
        x->second.resume_reading();
    });
  // The Raft host runs on this thread, so its responses precede the flush.
  scheduling::local_queue ready{{}};
  for (auto& bytes : arrived_)
    transport_->received(on, share(std::move(bytes)));
  arrived_.clear();
  ready.run();
  if (!fault.empty())
    transport_->rejected(on, fault);
  plan_flush();
}

void transport_actor::on_batches(std::vector<peer::batch> batches) {
  transport_->send(std::move(batches));
  plan_flush();
}

void transport_actor::on_written(const caf::io::data_transferred_msg& x) {
  socket_of(x.handle)->second.on_written(x.remaining);
  quit_if_written(false);
}

/// The last frames, such as the reason of a rejection, can still be in the
/// mailbox. So the end of the connection follows them there.
void transport_actor::on_socket_gone(caf::io::connection_handle handle) {
  auto& [on, socket] = *socket_of(handle);
  socket.on_gone();
  caf::anon_send(caf::actor{this}, caf::close_atom::value, on);
}

void transport_actor::on_closed(connection on) {
  const auto& socket = sockets_.at(on);
  transport_->closed(on, socket.why_closed());
  if (socket.dialled_node != 0)
    dials_.ended(socket.dialled_node);
  sockets_.erase(on);
  quit_if_written(false);
}

void transport_actor::on_notice(const notice& x) {
  auto& socket = sockets_.at(x.on);
  if (x.what == notice::kind::rolled_back)
    return options_.rolled_back(x.why);
  socket.linked = x.what == notice::kind::up;
  if (socket.linked && socket.dialled_node != 0)
    dials_.linked(socket.dialled_node);
  if (x.what == notice::kind::failed
      && dials_.keeps_failing(socket.dialled_node))
    log_.unreachable(socket.dialled_node, x.why);
  log_.note(x, socket.ip);
  options_.port->publish(transport_->status());
}

void transport_actor::on_tick() {
  delayed_anon_send(caf::actor{this}, tick_interval, caf::tick_atom::value);
  transport_->tick();
  log_.tick();
  for (auto& [on, socket] : sockets_)
    socket.tick();
  if (ticks_++ % listen_retry_ticks == 0 && listener_ < 0 && !listen_attempt_)
    try_to_listen();
  if (listener_ >= 0) {
    const auto port = caf::io::accept_handle::from_int(listener_);
    has_free_descriptor() ? trigger(port) : halt(port);
  }
  const auto linked = std::ranges::any_of(
    sockets_, [](const auto& x) { return x.second.linked; });
  for (const auto& to :
       dials_.tick({transport_->list(), linked, transport_->may_probe()}))
    system().spawn<caf::detached>(dialer, to, caf::actor{this});
  end_turn();
  options_.port->publish(transport_->status());
  quit_if_written(true); // A peer that does not read must not delay the exit.
}

/// One flush follows all messages that are in the mailbox, so their records
/// share a frame.
void transport_actor::plan_flush() {
  if (!std::exchange(flush_sent_, true))
    caf::anon_send(caf::actor{this}, caf::flush_atom::value);
}

void transport_actor::end_turn() {
  transport_->flush();
  for (auto& [on, socket] : sockets_)
    if (auto fault = socket.flush(); !fault.empty())
      transport_->closed(on, fault);
}

} // namespace jindou::cluster::link
