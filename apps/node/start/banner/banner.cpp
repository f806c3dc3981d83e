#include "apps/node/start/banner/banner.hpp"

#include "configs/src/parsers/address.hpp"

#include <spdlog/fmt/fmt.h>

#include <utility>

namespace jindou::app {

namespace {

/// Returns `text` as one word for sh.
std::string shell_word(const std::string& text) {
  if (text.find_first_of(" '\"\\$`&;|<>()*?[]{}!#~") == text.npos)
    return text;
  std::string res = "'";
  for (const auto c : text)
    res += c == '\'' ? std::string{"'\\''"} : std::string{c};
  return res + '\'';
}

std::string look_inside(const banner_facts& x) {
  if (x.inspection.empty())
    return "  no shell: inspection.addr is empty or could not be opened\n";
  return fmt::format("  look inside with: {}\n", shell_command(x));
}

/// Returns the lines that say where the web console is and how to log in.
std::string console_lines(const banner_facts& x) {
  if (!x.console_off.empty())
    return "  " + x.console_off + "\n";
  return fmt::format("  console   http://{}/console/\n"
                     "            log in with the content of {}/operate.secret "
                     "or look.secret\n",
                     from_here(x.monitor),
                     x.secret_dir.empty() ? x.data_dir : x.secret_dir);
}

/// Returns the line that says which token the HTTP API asks for.
std::string token_line(const banner_facts& x) {
  if (x.token_given)
    return "  manager token from http.manager-token ($TOKEN below)\n";
  return x.token_file.empty()
           ? std::string{"  the HTTP API asks for no token\n"}
           : fmt::format("  manager token in {}\n", x.token_file);
}

std::string_view build_line(const banner_facts& x) {
  return x.quick_build ? "  this quick build is not the one to measure: use "
                         "`make bench` or `make deb`\n"
                       : "";
}

/// Returns the arguments with which curl sends the manager token.
std::string token_header(const banner_facts& x) {
  if (x.token_given)
    return "-H \"token: $TOKEN\" ";
  return x.token_file.empty()
           ? std::string{}
           : fmt::format("-H \"token: $(cat {})\" ", x.token_file);
}

/// Returns the commands with which alice sends a message to bob.
std::string first_message_lines(const banner_facts& x) {
  // Anybody could log in to a public node with the tokens below.
  if (x.is_public)
    return fmt::format("Send a message from a terminal, with a user's token:\n"
                       "  {} send --addr {} --uid alice --token TOKEN "
                       "--to bob \"hello\"\n",
                       x.client, from_here(x.tcp));
  auto header = token_header(x);
  std::string res = "A first message, from another terminal:\n";
  for (auto* uid : {"alice", "bob"})
    res
      += fmt::format("  curl {}-d '{{\"uid\":\"{}\",\"token\":\"{}-secret\"}}' "
                     "http://{}/user/token\n",
                     header, uid, uid, from_here(x.http));
  auto tcp = from_here(x.tcp);
  res += fmt::format("  {} listen --addr {} --uid bob --token bob-secret "
                     "--count 1 &\n",
                     x.client, tcp);
  res += "  sleep 1\n"; // gives bob time to log in
  res += fmt::format("  {} send --addr {} --uid alice --token alice-secret "
                     "--to bob \"hello\"\n",
                     x.client, tcp);
  return res;
}

/// Returns the last lines of a node that only receives a move.
std::string copy_command(const banner_facts& x) {
  return fmt::format(
    "Copy the data of WuKongIM v2 with:\n"
    "  jindou-move --from http://V2:5001 --to http://{}{}{}\n",
    from_here(x.http),
    x.token_given || !x.token_file.empty() ? " --to-token-file " : "",
    x.token_given ? "FILE" : x.token_file);
}

} // namespace

std::string from_here(const std::string& addr) {
  auto x = configs::parse_address(addr);
  if (!x || !configs::takes_all(*x))
    return addr;
  x->ip = x->ip == "::" ? "::1" : "127.0.0.1";
  return to_string(*x);
}

/// The lines name only the file of the secret, because this output often ends
/// up in a log.
std::string chat_lines(const banner_facts& x) {
  if (!x.demo || x.demo_secret_file.empty())
    return {};
  return fmt::format(
    "Chat in two browser tabs. Log in with the content of {0}:\n"
    "  http://{1}/demo/#user=alice&to=bob\n"
    "  http://{1}/demo/#user=bob&to=alice\n",
    x.demo_secret_file, from_here(x.http));
}

std::string shell_command(const banner_facts& x) {
  auto res = shell_word(x.shell);
  auto address = from_here(x.inspection);
  if (address != "127.0.0.1:5301")
    res += " " + address;
  // The shell finds its secret in these folders by itself.
  auto& folder = x.secret_dir.empty() ? x.data_dir : x.secret_dir;
  if (folder != "data" && folder != "/var/lib/jindou")
    res += " --secret-file " + shell_word(folder + "/operate.secret");
  if (x.shell_over_tls)
    res += " --cert FILE --key FILE --ca FILE";
  return res;
}

std::string with_port(const std::string& addr, std::uint16_t port) {
  auto ip = configs::parse_address(addr)->ip; // checked by configs
  return to_string(configs::address{std::move(ip), port});
}

std::string command_of(const std::filesystem::path& folder,
                       const std::string& name,
                       const std::filesystem::path& here,
                       std::string_view search) {
  auto folders = fmt::format(":{}:", search);
  if (folders.find(fmt::format(":{}:", folder.native())) != folders.npos)
    return name;
  auto path = folder / name;
  auto near = path.lexically_relative(here);
  // A service runs in the root directory, but the reader of its log does not.
  if (near.empty() || *near.begin() == ".." || here == "/")
    return path.native();
  auto beside = near.native().find('/') == std::string::npos; // not looked for
  return beside ? "./" + near.native() : near.native();
}

std::string banner(const banner_facts& x) {
  std::string res;
  // A member gets ready with the others, and says so in its log.
  res += fmt::format("jindou {} is {} ({:.0f} ms), data in {}\n", x.version,
                     x.member.empty() ? "ready" : x.member, x.start_ms,
                     x.data_dir);
  res += build_line(x);
  res
    += fmt::format("  clients   tcp {}   ws {}\n",
                   x.tcp.empty() ? "off" : x.tcp, x.ws.empty() ? "off" : x.ws);
  if (!x.tls.empty())
    res += fmt::format("  over TLS  tls {}\n", x.tls);
  if (!x.wss.empty())
    res += fmt::format("  over TLS  wss {}\n", x.wss);
  if (!x.client_api.empty())
    res += fmt::format("  client API {}://{}\n",
                       x.client_api_tls ? "https" : "http", x.client_api);
  res += fmt::format("  back end  http {}   monitor {}\n", x.http, x.monitor);
  res += token_line(x);
  if (x.demo && x.demo_secret_file.empty() && !x.is_public)
    res += fmt::format("  demo page http://{}/demo/\n", x.http);
  res += console_lines(x);
  if (!x.moderators.empty())
    res += fmt::format("  moderators http://{}/console/\n", x.moderators);
  res += look_inside(x);
  if (x.receives_move)
    return res + copy_command(x);
  res += x.public_lines;
  return x.has_public_login ? res
                            : res + chat_lines(x) + first_message_lines(x);
}

} // namespace jindou::app
