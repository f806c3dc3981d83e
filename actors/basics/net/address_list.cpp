#include "actors/basics/net/address_list.hpp"

#include "actors/basics/net/trimmed.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>

namespace jindou::actors {

namespace {

namespace ip = boost::asio::ip;
using bytes_type = ip::address_v6::bytes_type;

/// Where an IPv4 address begins in its IPv6 form, in bits.
constexpr unsigned v4_bits = 96;

bytes_type bytes_of(const ip::address& x) {
  return x.is_v6() ? x.to_v6().to_bytes()
                   : ip::make_address_v6(ip::v4_mapped, x.to_v4()).to_bytes();
}

std::optional<unsigned> prefix_of(std::string_view text, unsigned max) {
  const auto n = parse_number<unsigned>(text);
  return n <= max ? n : std::nullopt;
}

bool same_prefix(const bytes_type& x, const bytes_type& y, unsigned bits) {
  for (std::size_t i = 0; bits > 0; ++i) {
    auto n = bits < 8 ? bits : 8;
    auto mask = static_cast<std::uint8_t>(0xff00 >> n);
    if (((x[i] ^ y[i]) & mask) != 0)
      return false;
    bits -= n;
  }
  return true;
}

} // namespace

ip::address plain_address(const ip::address& x) {
  if (x.is_v4())
    return x;
  ip::address_v6 bare{x.to_v6().to_bytes()};
  if (bare.is_v4_mapped())
    return ip::make_address_v4(ip::v4_mapped, bare);
  return bare;
}

std::string counted_network_of(const std::string& address) {
  boost::system::error_code ec;
  const auto ip = plain_address(boost::asio::ip::make_address(address, ec));
  if (ec)
    return address;
  if (ip.is_v4())
    return ip.to_string();
  auto bytes = ip.to_v6().to_bytes();
  std::fill(bytes.begin() + 8, bytes.end(), 0);
  return boost::asio::ip::address_v6{bytes}.to_string();
}

result<address_list, std::string> address_list::parse(std::string_view text) {
  address_list res;
  if (trimmed(text).empty())
    return res;
  for (;;) {
    auto comma = text.find(',');
    auto entry = trimmed(text.substr(0, comma));
    auto slash = entry.find('/');
    boost::system::error_code ec;
    auto address = ip::make_address(entry.substr(0, slash), ec);
    auto most = address.is_v4() ? 32u : 128u;
    auto prefix = slash == std::string_view::npos
                    ? most
                    : prefix_of(entry.substr(slash + 1), most);
    if (ec || !prefix)
      return "'" + std::string{entry} + "' is not an IP address or a network";
    res.networks_.push_back(
      {bytes_of(address), *prefix + (address.is_v4() ? v4_bits : 0)});
    if (comma == std::string_view::npos)
      return res;
    text.remove_prefix(comma + 1);
  }
}

bool address_list::contains(const ip::address& x) const {
  if (networks_.empty())
    return false;
  auto bytes = bytes_of(x);
  for (auto& n : networks_)
    if (same_prefix(bytes, n.bytes, n.prefix))
      return true;
  return false;
}

} // namespace jindou::actors
