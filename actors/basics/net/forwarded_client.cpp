#include "actors/basics/net/forwarded_client.hpp"

#include "actors/basics/net/trimmed.hpp"
#include "messages/system/numbers.hpp"

namespace jindou::actors {

namespace {

/// Returns the address part of a text such as "1.2.3.4:5" or "[::1]:5", without
/// brackets. Sets `port` to the rest, including its colon. Returns an empty
/// string if the closing bracket is missing.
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
    // A text with several colons is an IPv6 address without a port.
    return text;
  port = text.substr(colon);
  return text.substr(0, colon);
}

/// Parses a port suffix such as ":4711". An empty text is valid and leaves `to`
/// unchanged.
bool read_port(std::string_view text, std::uint16_t& to) {
  if (text.empty())
    return true;
  const auto port = parse_number<std::uint16_t>(text.substr(1));
  to = port.value_or(to);
  return text.front() == ':' && port;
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
    // Without a comma, `npos + 1` wraps to 0 and selects the whole list.
    auto res = read_element(trimmed(list.substr(comma + 1)));
    if (comma == std::string_view::npos
        || res.what != forwarded_client::verdict::found
        || !proxies.contains(res.address))
      return res;
    list = list.substr(0, comma);
  }
}

} // namespace jindou::actors
