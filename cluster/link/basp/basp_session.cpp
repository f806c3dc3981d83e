#include "cluster/link/basp/basp_session.hpp"

#include <caf/binary_deserializer.hpp>
#include <caf/make_message.hpp>

#include <utility>

namespace jindou::cluster::link {

namespace basp = caf::io::basp;

basp_session::basp_session(caf::io::abstract_broker& owner,
                           caf::io::connection_handle on, bool dialled)
    : callee(owner.system(), *this),
      owner_(owner),
      on_(std::move(on)),
      basp_(&owner, *this),
      reader_(dialled) {
  if (dialled)
    basp_.write_client_handshake(&owner.backend(), out);
  else
    basp_.write_server_handshake(&owner.backend(), out, caf::none);
}

std::string basp_session::receive(std::string_view bytes) {
  while (reader_.read(bytes)) {
    basp::header header{};
    caf::binary_deserializer source{&owner_.backend(), reader_.header};
    auto next = source(header) ? basp::malformed_basp_message
                               : basp_.handle(&owner_.backend(), on_, header,
                                              &reader_.payload);
    if (next == basp::incompatible_application_ids)
      return "it is no port for nodes; that of jindou-shell?";
    if (next == basp::redundant_connection)
      return "it is this node itself, or one with the same node.id";
    if (basp::requires_shutdown(next))
      return "its handshake is malformed";
    for (auto& x : std::exchange(early_, {}))
      send(std::move(x));
  }
  return std::string{reader_.fault()};
}

void basp_session::send(std::string frame) {
  if (!other_)
    return early_.push_back(std::move(frame));
  basp_.dispatch(&owner_.backend(), nullptr, {}, other_,
                 static_cast<std::uint64_t>(transport_name),
                 basp::header::named_receiver_flag, caf::make_message_id(),
                 caf::make_message(std::move(frame)));
}

} // namespace jindou::cluster::link
