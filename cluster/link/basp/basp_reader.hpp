#pragma once

#include <caf/atom.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::cluster::link {

/// The name under which the transport actor is registered in its actor system.
/// It is part of the wire protocol and must not change.
constexpr auto transport_name = caf::atom("hub");

/// Splits a byte stream into messages of BASP, CAF's network protocol. It
/// accepts only what a peer transport sends: first the BASP handshake, then
/// messages that hold one string, have no sender and are addressed to the
/// transport actor. This filter is needed because CAF trusts its peers. CAF
/// allocates as much memory as a header announces, lets a peer address or
/// terminate any actor, and opens a route for each actor handle that it
/// decodes.
class basp_reader {
public:
  /// The maximum size of a payload: one frame of 256 KiB and its headers.
  static constexpr std::size_t payload_bytes_max = 257 << 10;

  /// `dialled` is true if this node opened the connection.
  explicit basp_reader(bool dialled)
      : dialled_(dialled), handshakes_(dialled ? 1 : 2) {
    // nop
  }

  /// Consumes input from the front of `bytes`. Returns true if `header` and
  /// `payload` now hold a complete message, which stays valid until the next
  /// call.
  bool read(std::string_view& bytes);

  /// Returns the error that stopped the reader, or "" if there is none.
  std::string_view fault() const {
    return fault_;
  }

  std::vector<char> header, payload;

private:
  bool header_is_good() const;
  bool payload_is_good() const;

  bool dialled_;
  int handshakes_;
  bool whole_ = false;
  std::string_view fault_;
};

} // namespace jindou::cluster::link
