#include "apps/node/start/banner/start_advice.hpp"

#include "actors/basics/http_client/url.hpp"
#include "actors/chat/files/api/bucket_warnings.hpp"
#include "actors/chat/push/service/providers/provider_settings.hpp"
#include "apps/node/back_end/jwt_files.hpp"
#include "apps/node/backup/file_backups.hpp"
#include "apps/node/cluster/member_secrets.hpp"
#include "configs/src/parsers/address.hpp"
#include "configs/src/parsers/public_url.hpp"
#include "messages/peers/peer_address.hpp"

#include <boost/asio/ip/address.hpp>

#include <cerrno>
#include <system_error>
#include <utility>

namespace jindou::app {

namespace {

/// A shorter manager token gets a warning. 16 random hex digits are 64 bits,
/// which cannot be guessed over a network.
constexpr std::size_t safe_token_bytes_min = 16;

std::string errno_words(int error) {
  return std::generic_category().message(error);
}

/// Returns the name of the option whose address appears in the "cannot listen"
/// error `why`, or "" for any other error.
std::string listener_in(const std::string& why, const configs::options& x) {
  for (const auto& [key, address] : configs::addresses_to_listen_at(x))
    if (!address.empty() && why.starts_with("cannot listen on " + address))
      return std::string{key};
  return {};
}

std::string listener_advice(const std::string& why) {
  if (why.ends_with(errno_words(EADDRINUSE)))
    return "Another program or node is using this port (`ss -ltnp` shows "
           "which). Stop it or choose another port";
  if (why.ends_with(errno_words(EADDRNOTAVAIL)))
    return "No network interface of this machine has this address";
  if (why.ends_with(errno_words(EACCES)))
    return "Only root can listen on ports below 1024. Choose a higher port";
  return "Choose another address";
}

constexpr auto readable
  = "The user who runs the node must be able to read this file";

/// Returns the option that caused the start error `why`, and advice on how to
/// fix it. Either one is empty if it is not known.
std::pair<std::string, std::string> advice_for(const std::string& why,
                                               const configs::options& x) {
  auto key = listener_in(why, x);
  if (key == "client-api.addr" && !x.node.public_url.empty()
      && x.client_api.tls_on && why.ends_with(errno_words(EACCES)))
    return {std::move(key),
            "A port below 1024 needs the capability CAP_NET_BIND_SERVICE, or a "
            "lower net.ipv4.ip_unprivileged_port_start. Or name a higher port "
            "in node.public-url, as in https://chat.example.com:8443"};
  if (!key.empty())
    return {std::move(key), listener_advice(why)};
  if (why.starts_with("certificate file"))
    return {"gateway.tls-cert-file", readable};
  if (why.starts_with("key "))
    return {"gateway.tls-key-file", readable};
  if (why.starts_with("manager token"))
    return {"http.manager-token-file",
            why.ends_with(errno_words(EACCES)) ? readable : ""};
  return {};
}

bool reaches_others(const std::string& address) {
  boost::system::error_code wrong;
  auto parsed = configs::parse_address(address);
  auto ip = boost::asio::ip::make_address(parsed ? parsed->ip : "", wrong);
  return !wrong && !ip.is_loopback();
}

void add_jwt_warnings(const configs::options& x, std::vector<std::string>& to) {
  for (auto& text : jwt_secret_warnings(x.jwt.secret_file))
    to.push_back(std::move(text));
  const auto url = actors::outbound::parse_url(x.jwt.jwks_url);
  if (url && !url->tls && url->host != "localhost"
      && (!configs::parse_address(url->authority())
          || reaches_others(url->authority())))
    to.emplace_back("jwt.jwks-url does not use https. Anyone who can change "
                    "that traffic can log in as any user");
}

} // namespace

configs::config_error explained(const std::string& why,
                                const configs::options& x) {
  auto [key, advice] = advice_for(why, x);
  auto text = (key.empty() ? "" : key + ": ") + why
              + (advice.empty() ? "" : ". " + advice);
  return {.key = std::move(key), .text = std::move(text)};
}

std::vector<std::string> option_warnings(const configs::options& x) {
  std::vector<std::string> out;
  if (x.backup.url.starts_with('/')
      && share_file_system(x.backup.url, x.node.data_dir))
    out.emplace_back(
      "backup.url is on the disk of the store, so a failure of "
      "that disk loses both. Check that the other disk is mounted");
  // The compatibility mode has its own warning.
  if (x.wukongim.root_dir.empty() && !x.http.manager_token_on
      && reaches_others(x.http.addr))
    out.push_back("http.manager-token-on is off and http.addr is " + x.http.addr
                  + ". Any program in your private network can read and "
                    "send messages as any user");
  const auto token = needs_manager_token(x) ? given_manager_token(x) : "";
  if (!token.empty() && token.size() < safe_token_bytes_min)
    out.push_back("http.manager-token is shorter than "
                  + std::to_string(safe_token_bytes_min)
                  + " bytes, so it may be guessed. Use a long random token, "
                    "such as the output of `openssl rand -hex 24`");
  if (!token.empty() && !x.http.manager_token_file.empty())
    out.emplace_back("http.manager-token-file has no effect, because "
                     "http.manager-token is set");
  add_jwt_warnings(x, out);
  for (auto& text : actors::http::bucket_warnings(x.files))
    out.push_back(std::move(text));
  // Safari does not matter for a trial on this machine.
  const auto url = configs::parse_public_url(x.node.public_url);
  if (!x.push.web_key_file.empty() && !(url && url->is_local())
      && actors::device_push::providers::is_local_contact(x.push.web_contact))
    out.emplace_back("push.web-contact is at localhost or .local. Apple "
                     "rejects such an address, so Safari gets no push. Use an "
                     "address at a public domain");
  if (x.cluster.private_network && x.cluster.tls_cert_file.empty()
      && !peer::configured_ids(x).empty())
    out.emplace_back("cluster.private-network is on, so the links between "
                     "nodes have no TLS. Anyone who can connect to the cluster "
                     "port can read and change all data");
  return out;
}

} // namespace jindou::app
