#include "configs/src/defaults/public_defaults.hpp"

#include "configs/src/parsers/public_url.hpp"
#include "configs/src/table/value.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/peers/peer_address.hpp"

#include <spdlog/fmt/fmt.h>

#include <filesystem>

namespace jindou::configs {

namespace {

bool is_single_node(const option_values& x) {
  return peer::configured_members(x).size() < 2;
}

std::string in_data_dir(const option_values& x, std::string_view name) {
  return (std::filesystem::path{x.node.data_dir} / name).string();
}

/// The conditions of the table. They see the effect of the rows above them.
struct public_setup {
  const option_values& x;
  const public_url& url;
  const surroundings& around;

  /// Clients prefer the address for TLS, so it must not hide one that is set.
  bool has_own_wss_address() const {
    const auto& other = x.gateway.external_ws_addr;
    return url.tls
           && (!other.starts_with("wss://")
               || other == "ws" + to_string(url).substr(4) + "/socket");
  }

  bool needs_proxy() const {
    return !x.client_api.tls_on;
  }

  bool checks_tokens() const {
    return x.auth.token_auth_on;
  }

  bool has_client_api() const {
    return !x.client_api.addr.empty();
  }

  bool is_open() const {
    return !x.client_api.closed_on;
  }

  bool is_closed() const {
    return x.client_api.closed_on;
  }

  /// The members of a cluster would each create another secret. So a member
  /// uses only one that is there, such as that of its time as a single node.
  bool has_secret(std::string_view name) const {
    return is_single_node(x) || around.exists(in_data_dir(x, name));
  }

  bool takes_jwt_secret() const {
    return checks_tokens() && !uses_jwt(x) && has_secret("jwt.secret");
  }

  bool takes_push_key() const {
    return has_secret("web-push.key");
  }

  bool can_store_files() const {
    return has_client_api() && is_single_node(x) && x.files.bucket_url.empty();
  }

  bool stores_files() const {
    return file_store_of(x.files) == file_store::disk;
  }
};

struct public_default {
  const char* option;
  /// `default_text` replaces the names in braces.
  const char* text;
  /// Null if the row always applies.
  bool (public_setup::*applies)() const = nullptr;
};

/// All defaults that `node.public-url` changes. The other listeners keep their
/// default, which is loopback.
constexpr public_default public_defaults[]{
  // Only the compatibility mode has another default.
  {"auth.token-auth-on", "true"},
  {"client-api.addr", "{listener}", &public_setup::checks_tokens},
  {"client-api.origins", "*"},
  {"client-api.groups-on", "true", &public_setup::is_open},
  {"client-api.groups-on", "false", &public_setup::is_closed},
  {"client-api.rename-on", "false", &public_setup::is_closed},
  {"client-api.group-lines-on", "true"},
  {"gateway.external-ws-addr", "{ws_url}/socket"},
  {"gateway.external-wss-addr", "{ws_url}/socket",
   &public_setup::has_own_wss_address},
  {"gateway.trusted-proxies", "127.0.0.1,::1", &public_setup::needs_proxy},
  {"jwt.secret-file", "{data}jwt.secret", &public_setup::takes_jwt_secret},
  {"files.dir", "files", &public_setup::can_store_files},
  {"files.public-url", "{url}/files", &public_setup::stores_files},
  {"moderation.on", "true"},
  {"search.on", "true"},
  {"push.web-key-file", "{data}web-push.key", &public_setup::takes_push_key},
  {"push.web-contact", "mailto:postmaster@{host}"},
  {"push.web-url", "{url}/demo/"},
  {"backup.dir", "{backups}"},
  {"demo.on", "true"},
  {"demo.data-on", "false"},
  {"demo.client-api-urls", "{url}/client", &public_setup::has_client_api},
};

/// With its own TLS, the node itself listens at the URL.
std::string default_listener(const public_setup& setup) {
  if (setup.needs_proxy())
    return "127.0.0.1:5002";
  const auto& url = setup.url;
  const auto port = ':' + std::to_string(url.port);
  if (url.is_local())
    return (url.host.ends_with("localhost") ? "127.0.0.1" : url.host) + port;
  return (url.host.starts_with('[') ? "[::]" : "0.0.0.0") + port;
}

/// A purge of the package deletes its data directory, but not its folder for
/// backups. In the image, that folder would end with the container.
std::string default_backup_dir(const public_setup& setup) {
  constexpr auto of_package = "/var/backups/jindou";
  const auto& around = setup.around;
  const auto below_data = (std::filesystem::path{around.working_dir}
                           / setup.x.node.data_dir / "backups")
                            .lexically_normal();
  return below_data == "/var/lib/jindou/backups" && around.has_file_flag
             && around.exists(of_package)
           ? of_package
           : below_data.string();
}

std::string default_text(const public_default& row, const public_setup& setup) {
  const auto url = to_string(setup.url);
  return fmt::format(fmt::runtime(row.text), fmt::arg("url", url),
                     fmt::arg("ws_url", "ws" + url.substr(4)),
                     fmt::arg("host", setup.url.host),
                     fmt::arg("data", in_data_dir(setup.x, "")),
                     fmt::arg("listener", default_listener(setup)),
                     fmt::arg("backups", default_backup_dir(setup)));
}

/// An option that is set, also to "", shows that the operator has decided.
void warn_of_missing_parts(configuration& all) {
  const auto& x = all.values;
  auto& out = all.values.warnings;
  if (!x.auth.token_auth_on)
    out.emplace_back("nothing is served at node.public-url, because the client "
                     "API needs auth.token-auth-on = true");
  if (is_single_node(x))
    return;
  if (x.files.bucket_url.empty() && !all.is_given("files.bucket-url")
      && !all.is_given("files.dir"))
    out.emplace_back(
      "pictures and files are off, because a cluster needs a bucket. Set "
      "files.bucket-url, files.access-key-id and "
      "files.secret-access-key on all members");
  const auto how = [&x](std::string_view name) {
    return ". A node that joins a running cluster fetches it. For a new "
           "cluster, make one with `openssl rand -hex 32`, and install it as "
           + in_data_dir(x, name) + " with mode 0600 on all members. Or set ";
  };
  if (x.auth.token_auth_on && !uses_jwt(x) && !all.is_given("jwt.secret-file"))
    out.push_back("JWT login and login links are off, because a cluster needs "
                  "a shared secret"
                  + how("jwt.secret") + "jwt.secret-file or jwt.jwks-url");
  if (x.push.web_key_file.empty() && !all.is_given("push.web-key-file"))
    out.push_back("Web Push is off, because a cluster needs a shared key"
                  + how("web-push.key") + "push.web-key-file");
}

} // namespace

void apply_public_defaults(configuration& x, const surroundings& around) {
  const std::string key = "node.public-url";
  auto& text = x.values.node.public_url;
  if (text.empty())
    return;
  auto url = parse_public_url(text);
  if (url && !url->tls && x.values.client_api.tls_on)
    url = std::string{"must begin with https:// with client-api.tls-on"};
  if (!url) {
    x.errors.push_back(
      located({.key = key, .text = key + ' ' + url.error()}, x.origins[key]));
    return;
  }
  text = to_string(*url);
  const public_setup setup{x.values, *url, around};
  for (const auto& row : public_defaults)
    if (!x.is_given(row.option)
        && (row.applies == nullptr || (setup.*row.applies)())) {
      const assignment one{find_option(row.option),
                           default_text(row, setup),
                           {.is = origin::kind::public_url}};
      x.apply({&one, 1});
    }
  warn_of_missing_parts(x);
}

bool creates_jwt_secret(const option_values& x) {
  return x.demo.signer_on
         || (!x.node.public_url.empty() && is_single_node(x)
             && x.jwt.secret_file == in_data_dir(x, "jwt.secret"));
}

} // namespace jindou::configs
