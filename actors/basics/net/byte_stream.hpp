#pragma once

#include "actors/basics/net/tls_stream.hpp"
#include "messages/basics/bytes.hpp"

#include <cstddef>
#include <memory>
#include <span>
#include <utility>
#include <vector>

namespace jindou::actors {

/// A non-blocking byte stream on one socket, with or without TLS, and its queue
/// of blocks to write. It does not own the socket.
class byte_stream {
public:
  using verdict = tls_stream::verdict;

  /// Reports the data that one call has removed from the write queue.
  struct progress {
    verdict what = verdict::done;
    std::size_t bytes = 0;
    // The number of blocks that have left the queue completely.
    std::size_t blocks = 0;
    std::size_t writes = 0; // The number of writes to the socket.
  };

  explicit byte_stream(int socket) : socket_(socket) {
    // nop
  }

  /// Switches the stream to TLS. `early` holds bytes of the TLS handshake that
  /// were already read from the socket.
  void secure(const tls_context_ptr& context, byte_vector early);

  /// Continues a TLS stream of the same socket. Null means no encryption.
  void resume(std::unique_ptr<tls_stream> x) {
    tls_ = std::move(x);
  }

  /// Returns the TLS layer, or null if the stream is not encrypted.
  tls_stream* tls() const {
    return tls_.get();
  }

  /// Reads as many of the available bytes as fit into `to`.
  tls_stream::outcome read(std::span<std::byte> to) const {
    return tls_ ? tls_->read(to) : read_raw(to);
  }

  /// Reads from the socket without decrypting. This is enough to detect that
  /// the peer has closed the connection.
  tls_stream::outcome read_raw(std::span<std::byte> to) const;

  /// Returns the write queue, to which the caller appends blocks. A block must
  /// not be empty.
  std::vector<shared_bytes>& queue() {
    return queue_;
  }

  bool has_unwritten() const {
    return first_ < queue_.size() || (tls_ && tls_->blocked());
  }

  /// Writes until the queue is empty, the socket buffer is full, or an error
  /// occurs.
  progress write();

  /// Drops all unwritten blocks, except a block that is already partly written.
  progress drop_unwritten();

  /// Shuts down the sending side of the connection.
  void end();

private:
  byte_span unwritten(std::size_t block) const;
  tls_stream::outcome write_gathered() const;
  tls_stream::outcome write_record();
  void advance(std::size_t n);
  void forget_written();

  int socket_;
  std::unique_ptr<tls_stream> tls_;
  std::vector<shared_bytes> queue_;
  // The index of the first block that is not completely written.
  std::size_t first_ = 0;
  // The number of bytes of block `first_` that are already written.
  std::size_t offset_ = 0;
};

} // namespace jindou::actors
