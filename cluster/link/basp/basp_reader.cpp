#include "cluster/link/basp/basp_reader.hpp"

#include <caf/io/basp/header.hpp>
#include <caf/message_id.hpp>
#include <caf/node_id.hpp>

#include <algorithm>
#include <cstdint>
#include <span>
#include <utility>

namespace jindou::cluster::link {

namespace {

constexpr std::size_t handshake_bytes_max = 256;

std::uint64_t big_endian_at(std::span<const char> bytes, std::size_t at,
                            std::size_t size = 8) {
  std::uint64_t res = 0;
  for (auto x : bytes.subspan(at, size))
    res = res << 8 | static_cast<std::uint8_t>(x);
  return res;
}

/// Moves bytes from `from` to `to` until `to` holds `size` bytes. Returns true
/// if it has reached that size.
bool fill_up(std::vector<char>& to, std::size_t size, std::string_view& from) {
  auto part = from.substr(0, size - to.size());
  to.insert(to.end(), part.begin(), part.end());
  from.remove_prefix(part.size());
  return to.size() == size;
}

/// Returns the prefix that CAF writes for a message that holds one string of
/// `size` bytes. The prefix consists of an empty list of forwarding stages, the
/// type number 0, the type name, and the size as a varint.
std::string envelope_of_string(std::size_t size) {
  std::string res{"\0\0\0\x08@<>+@str", 12};
  for (; size > 0x7f; size >>= 7)
    res += static_cast<char>(size | 0x80);
  return res + static_cast<char>(size);
}

} // namespace

/// Checks the BASP header of the next message.
/// Shape: operation u8, two zero bytes, flags u8, payload size u32, then the
/// message id, the sender and the receiver, each as u64.
bool basp_reader::header_is_good() const {
  using type = caf::io::basp::message_type;
  auto operation = static_cast<type>(header[0]);
  auto size = big_endian_at(header, 4, 4);
  if (handshakes_ > 0)
    return operation
             == (dialled_ ? type::server_handshake : type::client_handshake)
           && size > sizeof(caf::atom_value) && size <= handshake_bytes_max;
  return operation == type::direct_message && size <= payload_bytes_max
         && header[3] == caf::io::basp::header::named_receiver_flag
         && big_endian_at(header, 8) == caf::make_message_id().integer_value()
         && big_endian_at(header, 16) == 0
         && big_endian_at(header, 24)
              == static_cast<std::uint64_t>(transport_name);
}

bool basp_reader::payload_is_good() const {
  if (handshakes_ > 0)
    return big_endian_at(payload, 0)
           == static_cast<std::uint64_t>(caf::node_id::default_data::class_id);
  std::string_view all{payload.data(), payload.size()};
  for (std::size_t n = 13; n <= std::min<std::size_t>(15, all.size()); ++n)
    if (all.substr(0, n) == envelope_of_string(all.size() - n))
      return true;
  return false;
}

bool basp_reader::read(std::string_view& bytes) {
  if (std::exchange(whole_, false)) {
    header.clear();
    payload.clear();
  }
  if (!fault_.empty() || !fill_up(header, caf::io::basp::header_size, bytes))
    return false;
  if (!header_is_good()) {
    fault_ = header[0] == '\x16' && header[1] == '\x03'
               ? "it speaks TLS, and this node does not"
               : "what it sends is not the protocol of jindou nodes";
    return false;
  }
  if (!fill_up(payload, big_endian_at(header, 4, 4), bytes))
    return false;
  whole_ = payload_is_good();
  if (!whole_)
    fault_ = "it sends a message that is no frame";
  handshakes_ = std::max(handshakes_ - 1, 0);
  return whole_;
}

} // namespace jindou::cluster::link
