#include "apps/node/start/banner/public_banner.hpp"

#include "configs/src/parsers/address.hpp"
#include "configs/src/parsers/public_url.hpp"
#include "messages/chat/files/file_status.hpp"

#include <spdlog/fmt/fmt.h>

#include <utility>

namespace jindou::app {

namespace {

std::string feature_lines(const option_values& x,
                          const configs::public_url& url,
                          const banner_facts& node) {
  // Browsers offer push only to a secure page.
  const auto has_web_push
    = !x.push.web_key_file.empty() && (url.tls || url.is_local());
  const std::pair<const char*, bool> features[]{
    {"chat page", node.demo},
    {"JWT login", uses_jwt(x)},
    {"files", file_store_of(x.files) != file_store::none},
    {"search", x.search.on},
    {"moderation", x.moderation.on},
    {"user groups", x.client_api.groups_on},
    {"Web Push", has_web_push},
    {"backups", !x.backup.dir.empty()},
  };
  std::string on;
  std::string off;
  for (const auto& [name, is_on] : features) {
    auto& list = is_on ? on : off;
    list.append(list.empty() ? "" : ", ").append(name);
  }
  return (on.empty() ? "" : "  on        " + on + '\n')
         + (off.empty() ? "" : "  off       " + off + '\n');
}

std::string location_lines(const option_values& x, const banner_facts& node) {
  std::string res;
  if (!x.jwt.secret_file.empty())
    res += fmt::format("  secret    {}, with which your back end signs JWTs\n",
                       x.jwt.secret_file);
  if (!x.push.web_key_file.empty())
    res += fmt::format("  push key  {}\n", x.push.web_key_file);
  if (file_store_of(x.files) == file_store::disk)
    res += fmt::format("  files     {}\n", files_folder_of(x));
  if (x.backup.dir.empty())
    return res;
  res += fmt::format("  backups   {}\n", x.backup.dir);
  if (node.backups_share_disk && x.backup.command.empty()
      && x.backup.url.empty())
    res += "            warning: they share a disk with the data. Copy them to "
           "another\n            machine with backup.url, or set "
           "backup.dir\n";
  return res;
}

/// Returns the option of the listener that has `port`, or null.
const char* option_with_port(const banner_facts& node, std::uint16_t port) {
  const std::pair<const char*, const std::string&> listeners[]{
    {"client-api.addr", node.client_api},
    {"gateway.tcp-addr", node.tcp},
    {"gateway.ws-addr", node.ws},
    {"gateway.tls-addr", node.tls},
    {"gateway.wss-addr", node.wss},
    {"http.addr", node.http},
    {"monitor.addr", node.monitor},
    {"inspection.addr", node.inspection},
    {"console.moderator-addr", node.moderators},
  };
  for (const auto& [option, address] : listeners)
    if (const auto x = configs::parse_address(address); x && x->port == port)
      return option;
  return nullptr;
}

/// True if Caddy signs the certificate for this host itself.
bool has_no_public_name(const configs::public_url& x) {
  return x.is_local() || configs::parse_address(x.host + ":0")
         || x.host.ends_with(".local") || x.host.ends_with(".internal")
         || x.host.ends_with(".home.arpa");
}

std::string proxy_example(const configs::public_url& url,
                          const std::string& target) {
  // Caddy's command serves no path, and decides by these two ports about TLS.
  if (!url.path.empty() || url.port == (url.tls ? 80 : 443))
    return fmt::format("Let a proxy pass {}/ to {}, with WebSocket upgrades.\n",
                       to_string(url), target);
  // Caddy's command would change the system's trust store.
  if (url.tls && has_no_public_name(url))
    return fmt::format(
      "Put a proxy in front of {}. For Caddy, see \"Rehearse without a\npublic "
      "name\" in docs/operate/production.md.\n",
      target);
  // With a host name, Caddy 2.6 uses TLS even for an address with `http://`.
  const auto from = url.tls ? url.authority() : fmt::format(":{}", url.port);
  return fmt::format("Put a proxy in front of the node, for example:\n"
                     "  caddy reverse-proxy --from {} --to {}\n",
                     from, target);
}

/// Returns the proxy that users need, unless they reach the node itself.
std::string proxy_lines(const configs::public_url& url,
                        const banner_facts& node) {
  const auto listener = configs::parse_address(node.client_api);
  if (!listener || node.client_api_tls)
    return {};
  const auto has_same_port = !url.tls && url.port == listener->port;
  if (has_same_port && (url.is_local() || !is_loopback(*listener)))
    return {};
  if (has_same_port)
    return fmt::format("Only this machine can connect. For a trial without "
                       "TLS, add:\n  --client-api.addr={}:{}\n",
                       url.host.starts_with('[') ? "[::]" : "0.0.0.0",
                       url.port);
  if (const auto* option = option_with_port(node, url.port))
    return fmt::format(
      "A proxy on this machine cannot use port {}, because the "
      "node listens on it.\nChoose another port in "
      "node.public-url or in {}.\n",
      url.port, option);
  return proxy_example(url, from_here(node.client_api));
}

std::string login_lines(const option_values& x, const banner_facts& node) {
  if (!node.demo || node.inspection.empty() || x.jwt.secret_file.empty()
      || !x.inspection.payloads_on)
    return chat_lines(node);
  return fmt::format("Get a link that opens the chat page as a user:\n"
                     "  {} -e \"login-link alice\"\n",
                     shell_command(node));
}

std::string page_lines(const std::string& url) {
  return fmt::format(
    "Paste this into your page, and let /token there return the user's token:\n"
    "  <script type=\"module\" src=\"{0}/jindou-chat.js\"></script>\n"
    "  <jindou-chat server=\"{0}\" token-url=\"/token\"></jindou-chat>\n",
    url);
}

} // namespace

std::string public_banner(const option_values& x, const banner_facts& node) {
  const auto url = configs::parse_public_url(x.node.public_url);
  if (!url)
    return {};
  auto res = fmt::format("Public URL {}{}\n", x.node.public_url,
                         url->tls || url->is_local()
                           ? ""
                           : " has no TLS, so use it only for a trial");
  res += feature_lines(x, *url, node) + location_lines(x, node);
  if (node.client_api.empty())
    return res
           + "The client API is off, so the node does not serve this URL.\n";
  return res + proxy_lines(*url, node) + login_lines(x, node)
         + page_lines(x.node.public_url);
}

} // namespace jindou::app
