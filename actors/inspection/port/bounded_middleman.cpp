#include "actors/inspection/port/bounded_middleman.hpp"

#include <string_view>
#include <sys/socket.h>
#include <utility>

namespace jindou::actors::inspection {

bounded_scribe::bounded_scribe(caf::io::network::default_multiplexer& from,
                               caf::io::network::native_socket fd,
                               std::shared_ptr<std::atomic<int>> count)
    : scribe_impl(from, fd), count_(std::move(count)) {
  if (++*count_ > connections_max)
    ::shutdown(fd, SHUT_RDWR);
}

bounded_scribe::~bounded_scribe() {
  --*count_;
}

void bounded_scribe::configure_read(caf::io::receive_policy::config x) {
  if (x.second > announced_bytes_max)
    ::shutdown(stream_.fd(), SHUT_RDWR);
  else
    scribe_impl::configure_read(x);
}

/// Closes the connection on a handshake with an empty payload. CAF would read
/// the payload without checking that it exists, and crash.
bool bounded_scribe::consume(caf::execution_unit* unit, const void* bytes,
                             std::size_t size) {
  std::string_view head{static_cast<const char*>(bytes), size};
  auto is_handshake = size == caf::io::basp::header_size && (head[0] & ~1) == 0;
  if (!is_handshake || head.find_first_not_of('\0', 4) < 8)
    return scribe_impl::consume(unit, bytes, size);
  ::shutdown(stream_.fd(), SHUT_RDWR);
  return true;
}

caf::io::scribe_ptr
bounded_multiplexer::new_scribe(caf::io::network::native_socket fd) {
  return caf::make_counted<bounded_scribe>(*this, fd, count_);
}

void forgetful_broker::learned_new_node_directly(const caf::node_id&, bool) {
  // nop
}

bounded_middleman::bounded_middleman(caf::actor_system& system)
    : middleman(system), backend_(&system) {
  // nop
}

caf::actor_system::module* bounded_middleman::make(caf::actor_system& system,
                                                   caf::detail::type_list<>) {
  return new bounded_middleman(system); // CAF takes ownership of the module.
}

caf::io::network::multiplexer& bounded_middleman::backend() {
  return backend_;
}

void bounded_middleman::start() {
  // Register our own broker for CAF's network protocol (BASP) first. CAF then
  // uses it instead of creating its default broker.
  named_broker<forgetful_broker>(caf::atom("BASP"));
  middleman::start();
}

} // namespace jindou::actors::inspection
