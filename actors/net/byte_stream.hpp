#pragma once

#include "actors/net/tls_stream.hpp"
#include "messages/basics/bytes.hpp"

#include <cstddef>
#include <memory>
#include <span>
#include <vector>

namespace jindou::actors {

/// The bytes of one socket, in clear or over TLS, with the blocks that wait to
/// be written. It never waits; the socket stays its owner's.
class byte_stream {
public:
  using verdict = tls_stream::verdict;

  /// What has left the queue.
  struct progress {
    verdict what = verdict::done;
    std::size_t bytes = 0;
    std::size_t blocks = 0; // those whose last byte is among them
    std::size_t writes = 0; // to the socket
  };

  explicit byte_stream(int socket) : socket_(socket) {
    // nop
  }

  /// Speaks TLS from now on. `early` was read in clear, but belongs to it.
  void secure(const tls_context_ptr& context, byte_vector early);

  /// Null in clear.
  tls_stream* tls() const {
    return tls_.get();
  }

  /// Reads what the peer has sent, as much as fits.
  tls_stream::outcome read(std::span<std::byte> to) const {
    return tls_ ? tls_->read(to) : read_raw(to);
  }

  /// Reads past TLS: enough to see the end.
  tls_stream::outcome read_raw(std::span<std::byte> to) const;

  /// Where blocks are appended, none of them empty.
  std::vector<shared_bytes>& queue() {
    return queue_;
  }

  bool has_unwritten() const {
    return first_ < queue_.size() || (tls_ && tls_->blocked());
  }

  /// Writes until the queue is empty, or the socket full or broken.
  progress write();

  /// Drops all blocks but one that is half on the wire.
  progress drop_unwritten();

  /// Says that nothing more comes.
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
  std::size_t first_ = 0;  // block that is not on the wire
  std::size_t offset_ = 0; // bytes of it that are
};

} // namespace jindou::actors
