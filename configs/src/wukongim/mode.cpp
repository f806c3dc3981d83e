#include "configs/src/wukongim/mode.hpp"

#include "configs/src/input/strict_load.hpp"
#include "configs/src/parsers/address.hpp"
#include "configs/src/parsers/scalar.hpp"
#include "configs/src/wukongim/plugins.hpp"
#include "configs/src/wukongim/values.hpp"
#include "messages/basics/try.hpp"
#include "messages/text/text_encoding.hpp"
#include "messages/text/visible_text.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <cstring>
#include <filesystem>
#include <ifaddrs.h>
#include <iterator>
#include <memory>
#include <net/if.h>
#include <netdb.h>
#include <pwd.h>
#include <set>
#include <unistd.h>

namespace jindou::configs::wk {

namespace {

namespace fs = std::filesystem;

// -- paths --------------------------------------------------------------------

/// Returns v2's default for `rootDir`.
fs::path usual_root(const environment& variables) {
  auto home = variable_value(variables, "HOME");
  passwd entry{};
  passwd* found = nullptr;
  std::array<char, 4'096> buffer{};
  if (home.empty())
    ::getpwuid_r(::getuid(), &entry, buffer.data(), buffer.size(), &found);
  return fs::path{found != nullptr ? found->pw_dir : home} / "wukongim";
}

/// Returns an absolute path without `.`, `..` or a slash at its end.
fs::path full_path(const fs::path& x) {
  std::error_code ignored;
  return (fs::absolute(x, ignored) / "").lexically_normal().parent_path();
}

result<settings, config_error> read_sources(const wukongim_flags& flags,
                                            const environment& variables) {
  // Without --config, use the flags of the entry point of v2's image.
  auto path = flags.config.value_or(usual_root(variables) / "wk.yaml");
  auto may_be_missing = flags.ignore_missing_config || !flags.config;
  // Docker mounts a directory if the file to be mounted does not exist.
  std::error_code ignored;
  auto found = fs::status(path, ignored).type();
  auto missing
    = found == fs::file_type::not_found || found == fs::file_type::directory;
  if (path.empty() || (may_be_missing && missing))
    return read_settings("", path, variables);
  auto text = read_file(path);
  if (!text)
    return config_error{.file = path, .text = text.error().text};
  return read_settings(*text, path, variables);
}

/// Returns the folder of v2 if no setting names it. The wk.yaml in v2's image
/// sets `rootDir` to `./wukongimdata`, and that file goes away with the image.
fs::path unnamed_root(translation& to, const environment& variables) {
  auto usual = usual_root(variables);
  auto of_image = full_path("wukongimdata");
  std::error_code ignored;
  if (to.data_dir || fs::exists(usual / "data", ignored)
      || fs::exists(usual / "jindou", ignored)
      || !fs::is_directory(of_image, ignored))
    return usual;
  to.notes.push_back({"rootDir is not set and " + usual.native()
                      + " has no data, so the node uses " + of_image.native()
                      + ", as v2's image does. Set WK_ROOTDIR to choose the "
                        "directory"});
  return of_image;
}

void choose_folders(translation& to, const environment& variables) {
  auto root = to.root_dir ? *to.root_dir : setting{unnamed_root(to, variables)};
  auto data = to.data_dir.value_or(setting{root.text + "/data"});
  to.root_dir = {full_path(root.text), root.from};
  to.data_dir = {full_path(data.text), data.from};
  // If v2 keeps its data outside of rootDir, only dataDir may be on a volume.
  auto inside = to.data_dir->text.starts_with(to.root_dir->text + "/");
  const auto& base = inside ? root : data;
  const std::string own = full_path(base.text) / "jindou";
  auto& layer
    = base.from.is == origin::kind::v2_default ? to.defaults : to.given;
  layer.push_back({find_option("node.data-dir"), own, base.from});
  if (fs::path{base.text}.is_relative() && !base.from.name.empty())
    to.notes.push_back({base.from.name + " is a relative path, which gives "
                        + own
                        + " for the data. In a container, make sure that this "
                          "directory is on a volume"});
  for (auto& x : to.given)
    if (full_name(*x.to) == "log.file")
      x.text = (fs::path{to.root_dir->text} / x.text).lexically_normal();
}

// -- listeners ----------------------------------------------------------------

std::string ipv4_text(const sockaddr& x) {
  sockaddr_in in{};
  std::memcpy(&in, &x, sizeof(in));
  std::array<char, INET_ADDRSTRLEN> text{};
  return ::inet_ntop(AF_INET, &in.sin_addr, text.data(), text.size());
}

/// v2 also listens on a host name, such as the name of its container. A name
/// that cannot be resolved stays, and the validation reports it.
void resolve_listen_address(std::string& x) {
  auto colon = x.rfind(':');
  if (colon == x.npos || parse_address(x))
    return;
  addrinfo wanted{};
  wanted.ai_family = AF_INET;
  addrinfo* found = nullptr;
  if (::getaddrinfo(x.substr(0, colon).c_str(), nullptr, &wanted, &found) != 0)
    return;
  x.replace(0, colon, ipv4_text(*found->ai_addr));
  ::freeaddrinfo(found);
}

/// v2 starts with `wssAddr` and no certificate. Clients then use TLS only
/// through a proxy, which `external.wssAddr` names.
void drop_wss_without_certificate(configuration& to) {
  auto& gateway = to.values.gateway;
  auto i = to.origins.find("gateway.wss-addr");
  if (i == to.origins.end() || !gateway.tls_cert_file.empty()
      || !gateway.tls_key_file.empty())
    return;
  auto name = lower_case(i->second.name);
  if (name != "wssaddr" && name != "wk_wssaddr")
    return;
  to.values.warnings.push_back(
    i->second.name
    + " has no effect: it needs wssConfig.certFile and wssConfig.keyFile");
  gateway.wss_addr.clear();
  to.origins.erase(i);
}

// -- the address for /route ---------------------------------------------------

/// Returns the address that v2 names if `external.ip` is empty: the first
/// private IPv4 address that is not on a container bridge. May return "".
std::string first_private_ip() {
  ifaddrs* first = nullptr;
  if (::getifaddrs(&first) != 0)
    return {};
  const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> all{first, ::freeifaddrs};
  for (const auto* x = first; x != nullptr; x = x->ifa_next) {
    const std::string_view name{x->ifa_name};
    if (x->ifa_addr == nullptr || x->ifa_addr->sa_family != AF_INET
        || (x->ifa_flags & (IFF_UP | IFF_LOOPBACK)) != IFF_UP
        || name.starts_with("docker") || name.starts_with("w-"))
      continue;
    sockaddr_in in{};
    std::memcpy(&in, x->ifa_addr, sizeof(in));
    auto ip = ntohl(in.sin_addr.s_addr);
    // These are 10.0.0.0/8, 172.16.0.0/12 and 192.168.0.0/16.
    if (ip >> 24 == 10 || ip >> 20 == 0xac1 || ip >> 16 == 0xc0a8)
      return ipv4_text(*x->ifa_addr);
  }
  return {};
}

bool is_wildcard(const std::string& text) {
  auto x = parse_address(text);
  return x && takes_all(*x);
}

void choose_external_ip(configuration& to) {
  auto& gateway = to.values.gateway;
  if (!gateway.external_ip.empty() || !is_wildcard(gateway.tcp_addr)
      || !is_wildcard(gateway.ws_addr))
    return;
  gateway.external_ip = first_private_ip();
  to.origins["gateway.external-ip"] = {};
}

// -- warnings -----------------------------------------------------------------

void warn_of_open_defaults(configuration& to) {
  auto by_default = [&to](const char* name) {
    auto i = to.origins.find(name);
    return i != to.origins.end() && i->second.is == origin::kind::v2_default;
  };
  const auto& x = to.values;
  auto& out = to.values.warnings;
  if (!x.auth.token_auth_on)
    out.emplace_back("tokenAuthOn (auth.token-auth-on) is off, so any client "
                     "can log in as any user");
  if (!x.http.manager_token_on)
    out.push_back("no managerToken is required (http.manager-token-on is off), "
                  "so any program in your private network that reaches "
                  + x.http.addr + " can read and send messages as any user");
  if (by_default("monitor.addr"))
    out.push_back("anyone who can connect to " + x.monitor.addr
                  + " can read the metrics and open the login page of the web "
                    "console. To close this port, set manager.on to false");
  if (by_default("demo.on"))
    out.emplace_back("the API port serves the demo page at /demo. To turn it "
                     "off, set demo.on to false");
  if (by_default("gateway.trusted-proxies"))
    out.emplace_back("a client that connects from a private address can choose "
                     "its own address with a PROXY header. To prevent that, "
                     "list your proxies in JINDOU_GATEWAY_TRUSTED_PROXIES");
}

/// Returns the file names in `plugin.install`. The rest of a URL may be secret.
std::set<std::string> plugins_to_install(const settings& all) {
  std::set<std::string> res;
  if (auto i = all.find("plugin.install"); i != all.end())
    for (auto url : items_of(i->second.text)) {
      url = url.substr(0, url.find_first_of("?#"));
      res.insert(url.substr(url.find_last_of("/@") + 1));
    }
  return res;
}

/// Names each plugin that v2 would run. A filter for messages would otherwise
/// stop without a sign. These notes come first, so that no limit drops them.
void note_plugins(std::set<std::string> names, translation& to) {
  std::error_code code;
  for (fs::directory_iterator i{to.root_dir->text + "/plugins", code};
       !code && i != fs::directory_iterator{}; i.increment(code))
    if (i->path().extension() == ".wkp")
      names.insert(i->path().filename());
  auto at = to.notes.begin();
  for (const auto& x : names)
    if (!is_search_plugin(x)) {
      at = to.notes.insert(at, {plugin_warning(visible(x)), true}) + 1;
      to.plugins += (to.plugins.empty() ? "" : ", ") + visible(x);
    }
}

/// The node cannot know whether a plugin is a filter. While it receives a move,
/// v2 still runs the plugins.
void check_plugins(const std::string& names, configuration& to) {
  if (!names.empty() && !to.values.node.receive_move
      && !to.is_given("webhook.veto-addr"))
    to.values.start_rejection
      = "these plugins of v2 may filter messages, and do not run in jindou: "
        + names.substr(0, 1'000)
        + ". Replace them with a service at JINDOU_WEBHOOK_VETO_ADDR. If none "
          "is a filter, set that variable to an empty text";
}

/// v2 would join the seed's cluster. A start as a single node would instead
/// serve clients from an empty store.
void check_seed(const setting& seed, configuration& to) {
  if (to.values.cluster.members.find(',') != std::string::npos) {
    to.values.warnings.push_back(
      seed.from.name + " has no effect: the node uses the list of all nodes");
    return;
  }
  to.errors.push_back(located(
    {.text = "a node cannot join a cluster through a seed. List all nodes, "
             "including this one, in WK_CLUSTER_INITNODES on every node, such "
             "as \"1@node1 2@node2 3@node3\". If the jindou cluster already "
             "runs, also add this node with `member add` in jindou-shell"},
    seed.from));
}

} // namespace

result<translation, config_error>
read_installation(const wukongim_flags& flags, const environment& variables) {
  TRY(all, read_sources(flags, variables));
  // In v2, the file and the variable win over --mode.
  if (!flags.mode.empty())
    all.try_emplace("mode", setting{flags.mode, {origin::kind::flag, "mode"}});
  auto plugins = plugins_to_install(all);
  auto res = translate(std::move(all));
  choose_folders(res, variables);
  note_plugins(std::move(plugins), res);
  for (auto& x : res.given)
    if (x.to->unit == "ip:port")
      resolve_listen_address(x.text);
  return res;
}

void complete_mode(const translation& v2, configuration& to) {
  to.values.wukongim = {v2.root_dir->text, v2.data_dir->text};
  apply_token_default(to);
  drop_wss_without_certificate(to);
  choose_external_ip(to);
  warn_of_open_defaults(to);
  std::ranges::copy(v2.errors, std::back_inserter(to.errors));
  check_plugins(v2.plugins, to);
  if (v2.seed)
    check_seed(*v2.seed, to);
  for (const auto& x : v2.notes)
    to.values.warnings.push_back(x.text);
}

std::vector<std::string> ignored_variable_warnings(const environment& all) {
  std::string names;
  for (const auto& x : all)
    if (x.first.starts_with("WK_"))
      names += " " + x.first;
  if (names.empty())
    return {};
  return {"these variables of WuKongIM v2 have no effect without --wukongim:"
          + names.substr(0, 4'000)};
}

} // namespace jindou::configs::wk
