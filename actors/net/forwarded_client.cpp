#include "actors/net/forwarded_client.hpp"

#include "actors/net/trimmed.hpp"

#include <charconv>

namespace jindou::actors {

namespace {

/// Takes the port off e.g. "1.2.3.4:5" and "[::1]:5", and the brackets. What is
/// left is to be an address; empty: it is none.
std::string_view without_port(std::string_view text, std::string_view& port) {
  auto colon = text.find(':');
  if (text.starts_with('[')) {
    auto end = text.find(']');
    if (end == std::string_view::npos)
      return {};
    port = text.substr(end + 1);
    return text.substr(1, end - 1);
  }
  if (colon == std::string_view::npos || colon != text.rfind(':'))
    return text; // several are IPv6 without port
  port = text.substr(colon);
  return text.substr(0, colon);
}

/// Reads e.g. ":4711".
bool read_port(std::string_view text, std::uint16_t& to) {
  if (text.empty())
    return true;
  auto end = text.data() + text.size();
  auto [at, bad] = std::from_chars(text.data() + 1, end, to);
  return text.front() == ':' && bad == std::errc{} && at == end;
}

forwarded_client read_element(std::string_view element) {
  forwarded_client res{forwarded_client::verdict::found, {}, 0, element};
  std::string_view port;
  auto text = without_port(element, port);
  boost::system::error_code ec;
  res.address = plain_address(boost::asio::ip::make_address(text, ec));
  if (ec || !read_port(port, res.port))
    return {forwarded_client::verdict::unreadable, {}, 0, element};
  return res;
}

} // namespace

forwarded_client read_forwarded(std::string_view list,
                                const address_list& proxies) {
  if (trimmed(list).empty())
    return {};
  for (;;) {
    auto comma = list.rfind(',');
    auto res = read_element(trimmed(list.substr(comma + 1))); // npos + 1 is 0
    if (comma == std::string_view::npos
        || res.what != forwarded_client::verdict::found
        || !proxies.contains(res.address))
      return res;
    list = list.substr(0, comma);
  }
}

} // namespace jindou::actors
