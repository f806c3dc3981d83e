#pragma once

#include <caf/atom.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::cluster::link {

/// The name under which a HUB is known to its actor system.
constexpr auto transport_name = caf::atom("hub");

/// Cuts a stream into messages of BASP, and lets only those pass that a HUB
/// sends: the handshake, then one string at a time, from nobody to the HUB. CAF
/// itself allocates what a header announces, lets a peer address and end any
/// actor, and opens a route for each handle that it reads.
class basp_reader {
public:
  /// A frame, and room for what wraps it.
  static constexpr std::size_t payload_bytes_max = 257 << 10;

  /// `dialled`: by this node.
  explicit basp_reader(bool dialled)
      : dialled_(dialled), handshakes_(dialled ? 1 : 2) {
    // nop
  }

  /// Takes from the front of `bytes`. True: `header` and `payload` hold a
  /// message, until the next call.
  bool read(std::string_view& bytes);

  /// Why nothing more is read; or "".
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
