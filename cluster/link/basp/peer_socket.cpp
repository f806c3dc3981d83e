#include "cluster/link/basp/peer_socket.hpp"

#include <sys/socket.h>
#include <utility>

namespace jindou::cluster::link {

namespace {

/// The size of the read buffer. CAF fills this many bytes with zeros before
/// each read.
constexpr std::size_t socket_read_bytes = 32 << 10;

/// The maximum number of bytes that may wait to be written to one socket. The
/// limit is larger than all that flow control allows. Only control messages
/// such as heartbeats can exceed it, because they bypass flow control.
constexpr std::size_t backlog_bytes_max = 32 << 20;

} // namespace

peer_socket::peer_socket(caf::io::abstract_broker& owner,
                         caf::io::connection_handle on, node_id dialled,
                         SSL_CTX* tls)
    : handle(on),
      dialled_node(dialled),
      ip(owner.remote_addr(on)),
      owner_(owner),
      basp_(owner, on, dialled != 0) {
  if (tls != nullptr)
    tls_.emplace(*tls, dialled != 0, "cluster.tls-ca-file");
  owner.ack_writes(on, true);
  owner.configure_read(on, caf::io::receive_policy::at_most(socket_read_bytes));
}

std::string peer_socket::receive(std::string_view bytes) {
  if (ended_)
    return {};
  auto fault = basp_.receive(tls_ ? tls_->decrypt(bytes) : bytes);
  return fault.empty() && tls_ ? tls_->fault() : fault;
}

void peer_socket::send(std::string frame) {
  basp_.send(std::move(frame));
}

std::string peer_socket::flush() {
  if (ended_)
    return {};
  std::string_view bytes{basp_.out.data(), basp_.out.size()};
  write(tls_ ? tls_->encrypt(bytes) : bytes);
  basp_.out.clear();
  return backlog_ > backlog_bytes_max ? "it does not read" : "";
}

/// Writes directly to the socket and keeps only the unwritten rest for CAF. CAF
/// would first wait until the socket is writable, which takes four system calls
/// instead of one. Write errors are ignored here because the next read detects
/// them.
void peer_socket::write(std::string_view bytes) {
  if (backlog_ == 0 && !bytes.empty())
    if (auto n = ::send(fd(), bytes.data(), bytes.size(), MSG_NOSIGNAL); n > 0)
      bytes.remove_prefix(static_cast<std::size_t>(n));
  backlog_ += bytes.size();
  unsent_ += bytes;
}

void peer_socket::pass_unsent_to_caf() {
  if (unsent_.empty())
    return;
  const auto bytes = std::exchange(unsent_, {});
  owner_.write(handle, bytes.size(), bytes.data());
  owner_.flush(handle);
}

void peer_socket::end() {
  flush();
  if (!std::exchange(ended_, true) && backlog_ == 0)
    ::shutdown(fd(), SHUT_WR);
}

void peer_socket::tick() {
  if (ended_ && ++ticks_since_end_ > 1)
    close_now();
}

void peer_socket::close_now() {
  ended_ = true;
  ::shutdown(fd(), SHUT_RDWR);
}

std::string peer_socket::why_closed() const {
  return basp_.introduced() || dialled_node == 0 || tls_
           ? "it has closed the connection"
           : "it has closed the connection at once; does it want TLS?";
}

} // namespace jindou::cluster::link
