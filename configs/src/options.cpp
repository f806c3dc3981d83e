#include "configs/src/options.hpp"

#include "configs/src/parsers/address.hpp"
#include "configs/src/parsers/time_of_day.hpp"
#include "messages/basics/bucket_url.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/origins.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/peers/peer_address.hpp"
#include "messages/policy/number_ranges.hpp"
#include "messages/text/visible_text.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <utility>

namespace jindou::configs {

namespace {

using verdict = result<void, config_error>;

config_error about(std::string key, const std::string& text) {
  auto whole = key + " " + text;
  return {.key = std::move(key), .text = std::move(whole)};
}

verdict listens_at(const std::string& key, const std::string& text) {
  if (parse_address(text))
    return {};
  return about(key,
               "must be ip:port ([ip]:port for IPv6), not \"" + text + "\"");
}

/// An empty text is fine: that listener is off.
verdict may_listen_at(const std::string& key, const std::string& text) {
  return text.empty() ? verdict{} : listens_at(key, text);
}

verdict has_files_for_tls(const option_sections::gateway& x) {
  if (x.tls_cert_file.empty())
    return about("gateway.tls-cert-file", "must be given for TLS");
  if (x.tls_key_file.empty())
    return about("gateway.tls-key-file", "must be given for TLS");
  return {};
}

verdict check_section(const option_sections::node& x) {
  if (x.data_dir.empty())
    return about("node.data-dir", "must not be empty");
  if (x.memory_bytes_max != 0 && x.memory_bytes_max < 64 * option_sections::mib)
    return about("node.memory-bytes-max", "must be 0 or at least 64M");
  if (x.v2_rules && x.v3_rules)
    return about("node.v3-rules",
                 "cannot be true together with node.v2-rules. The "
                 "compatibility mode sets one of them for its file");
  return {};
}

verdict check_section(const option_sections::gateway& x) {
  if (auto tcp = listens_at("gateway.tcp-addr", x.tcp_addr); !tcp)
    return tcp;
  if (auto ws = listens_at("gateway.ws-addr", x.ws_addr); !ws)
    return ws;
  if (auto tls = may_listen_at("gateway.tls-addr", x.tls_addr); !tls)
    return tls;
  if (auto wss = may_listen_at("gateway.wss-addr", x.wss_addr); !wss)
    return wss;
  if (x.first_frame_time > x.connect_timeout)
    return about("gateway.first-frame-time",
                 "must not be longer than gateway.connect-timeout");
  return {};
}

verdict check_section(const option_sections::http& x) {
  if (x.manager_uid.empty())
    return about("http.manager-uid", "must not be empty");
  return listens_at("http.addr", x.addr);
}

verdict check_tenants(const option_sections::client_api& x) {
  const std::string key = "client-api.tenant-separator";
  const auto& separator = x.tenant_separator;
  if (has_special_characters(separator) || !is_speakable(separator))
    return about(key, "must be a text that a uid can contain, such as \":\". A "
                      "uid has no @, #, & or control characters");
  if (separator.find_first_of(" \"'") != std::string::npos)
    return about(key,
                 "must have no spaces or quotes. Use a text such as \":\"");
  if (!separator.empty() && !x.closed_on)
    return about(key, "needs client-api.closed-on = true. Otherwise the users "
                      "of different tenants can reach each other");
  return {};
}

verdict check_client_api(const options& x) {
  if (auto wrong = first_invalid_origin(x.client_api.origins))
    return about("client-api.origins",
                 "must be * or a list of origins such as https://example.com, "
                 "without a path, not \""
                   + std::string{*wrong} + '"');
  if (!x.client_api.addr.empty() && !x.auth.token_auth_on)
    return about("client-api.addr", "needs auth.token-auth-on = true");
  if (x.client_api.closed_on && x.auth.whitelist_off_of_person)
    return about("auth.whitelist-off-of-person",
                 "must be false with client-api.closed-on. Otherwise every "
                 "user can write to every other user");
  return may_listen_at("client-api.addr", x.client_api.addr);
}

/// An empty text is fine.
verdict may_be_files_url(const std::string& key, const std::string& text,
                         const std::string& example) {
  if (text.empty() || parse_bucket_url(text))
    return {};
  return about(key, "must be a URL such as " + example
                      + ", without a user or a query. Its path may have "
                        "letters, digits and -._~");
}

/// True if `inner` is the folder `outer`, or lies in it.
bool is_within_folder(const std::string& inner, const std::string& outer) {
  const auto plain = [](const std::string& path) {
    std::error_code unknown;
    return (std::filesystem::absolute(path, unknown) / "")
      .lexically_normal()
      .string();
  };
  return plain(inner).starts_with(plain(outer));
}

verdict check_files_dir(const options& x) {
  const auto folder = files_folder_of(x);
  if (folder.empty())
    return {};
  const auto& backups = x.backup.dir;
  if (is_within_folder(x.node.data_dir, folder)
      || (!backups.empty() && is_within_folder(backups, folder)))
    return about("files.dir",
                 "must be a folder of its own, such as \"files\". "
                 "It must not contain node.data-dir or backup.dir");
  if (file_store_of(x.files) == file_store::disk
      && peer::configured_members(x).size() > 1)
    return about("files.dir",
                 "works only on a single node, because the other nodes of "
                 "cluster.members would not have the files. Set "
                 "files.bucket-url instead");
  return {};
}

verdict check_section(const option_sections::files& x) {
  const std::string bucket = "https://s3.example.com/chat";
  for (const auto& found :
       {may_be_files_url("files.public-url", x.public_url,
                         "https://chat.example.com/files"),
        may_be_files_url("files.bucket-url", x.bucket_url, bucket),
        may_be_files_url("files.delete-url", x.delete_url, bucket)})
    if (!found)
      return found;
  if (x.bucket_url.empty())
    return {};
  if (x.access_key_id.empty() || x.secret_access_key.empty())
    return about(x.access_key_id.empty() ? "files.access-key-id"
                                         : "files.secret-access-key",
                 "must be given together with files.bucket-url");
  return {};
}

verdict check_section(const option_sections::moderation& x) {
  if (!moderation::is_number_list(x.channel_types, UINT8_MAX))
    return about("moderation.channel-types",
                 "must be a list of numbers up to 255, such as 1,2");
  if (!moderation::is_number_list(x.reserved_types, UINT16_MAX))
    return about("moderation.reserved-types",
                 "must be a list of numbers or ranges up to 65535, such as "
                 "20,1000-2000");
  return {};
}

verdict check_section(const option_sections::monitor& x) {
  return listens_at("monitor.addr", x.addr);
}

/// Certificate, key and CA, each with the name of its option.
using mutual_tls = std::array<std::pair<const char*, std::string_view>, 3>;

/// All of them, or none if `local`.
verdict has_all(const mutual_tls& files, bool local, const std::string& user) {
  auto given = [](auto& file) { return !file.second.empty(); };
  if (local && std::none_of(files.begin(), files.end(), given))
    return {};
  for (auto& file : files)
    if (!given(file))
      return about(file.first,
                   "must be given: TLS needs a certificate, a key and a CA. "
                   "TLS is optional only if "
                     + user + " uses only loopback addresses");
  return {};
}

verdict check_section(const option_sections::inspection& x) {
  if (auto good = may_listen_at("inspection.addr", x.addr);
      !good || x.addr.empty())
    return good;
  return has_all({{{"inspection.cert-file", x.cert_file},
                   {"inspection.key-file", x.key_file},
                   {"inspection.ca-file", x.ca_file}}},
                 is_loopback(*parse_address(x.addr)), "inspection.addr");
}

config_error cluster_needs_tls() {
  const std::string make = "openssl req -x509 -newkey ec -pkeyopt "
                           "ec_paramgen_curve:P-256 -nodes -days 3650";
  return about(
    "cluster.tls-cert-file",
    "must be given: the links between nodes need TLS, unless the cluster uses "
    "only loopback addresses. Make the files once with `"
      + make + " -subj /CN=jindou-ca -keyout ca.key -out ca.pem` and `" + make
      + " -subj /CN=node -CA ca.pem -CAkey ca.key -addext "
        "basicConstraints=CA:false -keyout node.key -out node.pem`. On every "
        "node, set JINDOU_CLUSTER_TLS_CERT_FILE, JINDOU_CLUSTER_TLS_KEY_FILE "
        "and JINDOU_CLUSTER_TLS_CA_FILE to the paths of node.pem, node.key and "
        "ca.pem. Or, if nobody else can reach the cluster port, set "
        "JINDOU_CLUSTER_PRIVATE_NETWORK=true (cluster.private-network) on "
        "every node");
}

verdict check_section(const option_sections::cluster& x, node_id self) {
  auto all = peer::parse_members(x.members);
  if (!all)
    return about("cluster.members", all.error());
  if (!all->empty()
      && std::ranges::count(*all, self, &peer::address::node) == 0)
    return about("cluster.members",
                 "must list this node: node.id is " + std::to_string(self));
  if (auto good = may_listen_at("cluster.listen-addr", x.listen_addr);
      !good || all->size() < 2)
    return good;
  if (x.id.empty())
    return about("cluster.id",
                 "must be given together with cluster.members. Choose any "
                 "name and use it on all nodes. If the store already has a "
                 "different name, the node prints that name when it starts");
  auto listener = parse_address(x.listen_addr);
  auto optional = x.private_network
                  || (std::ranges::all_of(*all, peer::is_loopback)
                      && (!listener || is_loopback(*listener)));
  if (!optional && x.tls_cert_file.empty())
    return cluster_needs_tls();
  return has_all({{{"cluster.tls-cert-file", x.tls_cert_file},
                   {"cluster.tls-key-file", x.tls_key_file},
                   {"cluster.tls-ca-file", x.tls_ca_file}}},
                 optional, "a cluster");
}

verdict check_section(const option_sections::message_retry& x) {
  if (x.scan_interval > x.interval)
    return about("message-retry.scan-interval",
                 "must not be longer than message-retry.interval");
  return {};
}

verdict check_section(const option_sections::storage& x) {
  if ((x.dedupe_records & (x.dedupe_records - 1)) != 0)
    return about("storage.dedupe-records", "must be a power of two");
  if (x.cut_age > x.fold_age)
    return about("storage.cut-age", "must not be longer than storage.fold-age");
  return {};
}

verdict check_section(const option_sections::backup& x) {
  if (!x.dir.empty() && !x.dir.starts_with('/'))
    return about("backup.dir", "must be an absolute path");
  if (!time_of_day::parse(x.time))
    return about("backup.time", "must be a time of day, such as 03:00");
  if (!x.command.empty() && x.dir.empty())
    return about("backup.command", "needs backup.dir, because it runs only "
                                   "after scheduled backups");
  if (!x.url.empty() && !x.url.starts_with('/')
      && x.url.find("://") == x.url.npos)
    return about("backup.url", "must begin with https://, or be the absolute "
                               "path of a folder");
  return {};
}

verdict check_jwt(const options& x) {
  if (uses_jwt(x) && !x.auth.token_auth_on)
    return about("auth.token-auth-on",
                 "must be true for JWT login. Otherwise anybody can log in as "
                 "any user");
  const auto has_key_set = !x.jwt.jwks_file.empty() || !x.jwt.jwks_url.empty();
  if (!has_key_set && x.jwt.iat_backdate.count() != 0)
    return about("jwt.iat-backdate",
                 "applies only to the tokens of jwt.jwks-url or jwt.jwks-file");
  if (!has_key_set)
    return {};
  if (!x.jwt.jwks_file.empty() && !x.jwt.jwks_url.empty())
    return about("jwt.jwks-url", "cannot be given together with jwt.jwks-file");
  if (x.jwt.issuer.empty() || x.jwt.audience.empty())
    return about(x.jwt.issuer.empty() ? "jwt.issuer" : "jwt.audience",
                 "must be given with a key set. Otherwise the tokens of other "
                 "applications of the same provider would be accepted");
  return {};
}

/// True if a listener on `wide` also takes the connections to `other`.
bool covers(const address& wide, const address& other) {
  auto is_v4 = other.ip.find(':') == std::string::npos;
  return wide.port != 0 && wide.port == other.port
         && (wide.ip == other.ip || wide.ip == "::"
             || (wide.ip == "0.0.0.0" && is_v4));
}

verdict distinct_listeners(const options& x) {
  auto all = addresses_to_listen_at(x);
  for (std::size_t i = 0; i < all.size(); ++i)
    for (std::size_t j = 0; j < i; ++j) {
      auto one = parse_address(all[i].second);
      auto other = parse_address(all[j].second);
      if (one && other && (covers(*one, *other) || covers(*other, *one)))
        return about(std::string{all[i].first},
                     "must differ from " + std::string{all[j].first});
    }
  return {};
}

/// Returns the address of the cluster port, or "" on a single node.
std::string cluster_listener(const options& x) {
  for (const auto& member : peer::configured_members(x))
    if (member.node == x.node.id)
      return x.cluster.listen_addr.empty() ? peer::to_string(member)
                                           : x.cluster.listen_addr;
  return {};
}

} // namespace

listen_addresses addresses_to_listen_at(const options& x) {
  return {
    {{"gateway.tcp-addr", x.gateway.tcp_addr},
     {"gateway.ws-addr", x.gateway.ws_addr},
     {"gateway.tls-addr", x.gateway.tls_addr},
     {"gateway.wss-addr", x.gateway.wss_addr},
     {"http.addr", x.http.addr},
     {"client-api.addr", x.client_api.addr},
     {"monitor.addr", x.monitor.addr},
     {"console.moderator-addr", x.console.moderator_addr},
     {x.cluster.listen_addr.empty() ? "cluster.members" : "cluster.listen-addr",
      cluster_listener(x)}}};
}

std::string to_string(const config_error& x) {
  std::string out = x.file;
  if (!out.empty() && x.line > 0)
    out += ":" + std::to_string(x.line);
  return visible(out.empty() ? x.text : out + ": " + x.text);
}

result<void, config_error> validate(const options& x) {
  for (auto& found :
       {check_section(x.node), check_section(x.cluster, x.node.id),
        check_section(x.gateway),
        uses_gateway_certificate(x) ? has_files_for_tls(x.gateway) : verdict{},
        check_section(x.http), check_client_api(x), check_tenants(x.client_api),
        check_section(x.monitor),
        may_listen_at("console.moderator-addr", x.console.moderator_addr),
        check_section(x.inspection), check_section(x.message_retry),
        check_section(x.storage), check_section(x.backup), check_jwt(x),
        check_section(x.files), check_files_dir(x),
        check_section(x.moderation)})
    if (!found)
      return found;
  return distinct_listeners(x);
}

} // namespace jindou::configs
