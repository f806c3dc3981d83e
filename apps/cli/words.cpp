#include "apps/cli/words.hpp"

#include "messages/system/crypto.hpp"
#include "messages/system/numbers.hpp"
#include "messages/text/secret_text.hpp"
#include "messages/wire/reason.hpp"

#include <boost/asio/ip/tcp.hpp>

#include <array>
#include <fstream>
#include <iostream>
#include <sstream>

namespace asio = boost::asio;

namespace jindou::client {

std::optional<std::chrono::milliseconds> parse_duration(std::string_view text) {
  auto unit = text;
  const auto n = take_leading_number<std::int64_t>(unit).value_or(-1);
  if (n < 0 || n > 1'000'000'000)
    return std::nullopt;
  using namespace std::chrono;
  if (unit == "ms")
    return milliseconds{n};
  if (unit == "s")
    return seconds{n};
  if (unit == "m")
    return minutes{n};
  if (unit == "h")
    return hours{n};
  return std::nullopt;
}

std::optional<endpoint> parse_address(const std::string& text) {
  auto colon = text.rfind(':');
  if (colon == std::string::npos || colon == 0 || colon + 1 == text.size())
    return std::nullopt;
  asio::io_context io;
  asio::ip::tcp::resolver resolver{io};
  boost::system::error_code ec;
  auto found
    = resolver.resolve(text.substr(0, colon), text.substr(colon + 1), ec);
  if (ec || found.empty())
    return std::nullopt;
  return found.begin()->endpoint();
}

std::optional<std::string> read_token(const std::string& path) {
  // Standard input can continue with other data.
  std::string typed;
  if (path == "-")
    std::getline(std::cin, typed);
  std::istringstream input{typed};
  std::ifstream file;
  if (path != "-")
    file.open(path);
  const auto line
    = path == "-" ? first_secret_line(input) : first_secret_line(file);
  if (!line)
    return std::nullopt;
  // Only the server knows whether such a line is its token.
  if (line->problem != secret_problem::none)
    std::cerr << "warning: " << path << ": " << line->problem_text() << '\n';
  return line->trimmed();
}

std::string_view reason_name(std::uint8_t code) {
  static constexpr std::array<std::string_view, 26> names
    = {"Unknown",          "Success",
       "AuthFail",         "SubscriberNotExist",
       "InBlacklist",      "ChannelNotExist",
       "UserNotOnNode",    "SenderOffline",
       "MsgKeyError",      "PayloadDecodeError",
       "ForwardError",     "NotAllowSend",
       "ConnectKick",      "NotInWhitelist",
       "QueryTokenError",  "SystemError",
       "ChannelIDError",   "NodeMatchError",
       "NodeNotMatch",     "Ban",
       "NotSupportHeader", "ClientKeyIsEmpty",
       "RateLimit",        "NotSupportChannelType",
       "Disband",          "SendBan"};
  return code < names.size() ? names[code] : "Unknown";
}

std::string random_name() {
  return random_hex(8);
}

} // namespace jindou::client
