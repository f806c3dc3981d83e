#include "configs/src/wukongim/mode.hpp"

#include "configs/src/wukongim/addresses.hpp"
#include "configs/src/wukongim/file_choice.hpp"
#include "configs/src/wukongim/plugins.hpp"
#include "configs/src/wukongim/v3/files.hpp"
#include "configs/src/wukongim/v3/settings.hpp"
#include "configs/src/wukongim/v3/translation.hpp"
#include "configs/src/wukongim/values.hpp"
#include "messages/basics/try.hpp"
#include "messages/text/visible_text.hpp"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <set>

namespace jindou::configs::wk {

namespace {

namespace fs = std::filesystem;

// -- paths --------------------------------------------------------------------

/// Returns an absolute path without `.`, `..` or a slash at its end.
fs::path full_path(const fs::path& x) {
  std::error_code ignored;
  return (fs::absolute(x, ignored) / "").lexically_normal().parent_path();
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

/// Makes the subfolder `jindou` of `base` the data directory.
void keep_data_below(const setting& base, translation& to) {
  const std::string own = full_path(base.text) / "jindou";
  auto& layer
    = base.from.is == origin::kind::wukongim_default ? to.defaults : to.given;
  layer.push_back({find_option("node.data-dir"), own, base.from});
  if (fs::path{base.text}.is_relative() && !base.from.name.empty())
    to.notes.push_back({base.from.name + " is a relative path, which gives "
                        + own
                        + " for the data. In a container, make sure that this "
                          "directory is on a volume"});
}

void choose_v3_folders(translation& to) {
  const auto data = to.data_dir.value_or(setting{"."});
  keep_data_below(data, to);
  to.root_dir = to.data_dir = {full_path(data.text), data.from};
  // v3's examples keep the logs in the data folder.
  const auto logs
    = std::ranges::find(to.given, find_option("log.file"), &assignment::to);
  if (logs == to.given.end() || v3::data_folder_around(logs->text).empty())
    return;
  to.notes.push_back({logs->from.name
                      + " has no effect: it lies in a data folder of v3, to "
                        "which jindou never writes"});
  to.given.erase(logs);
}

void choose_v2_folders(translation& to, const environment& variables) {
  auto root = to.root_dir ? *to.root_dir : setting{unnamed_root(to, variables)};
  auto data = to.data_dir.value_or(setting{root.text + "/data"});
  to.root_dir = {full_path(root.text), root.from};
  to.data_dir = {full_path(data.text), data.from};
  // If v2 keeps its data outside of rootDir, only dataDir may be on a volume.
  auto inside = to.data_dir->text.starts_with(to.root_dir->text + "/");
  keep_data_below(inside ? root : data, to);
  for (auto& x : to.given)
    if (full_name(*x.to) == "log.file")
      x.text = (fs::path{to.root_dir->text} / x.text).lexically_normal();
}

// -- warnings -----------------------------------------------------------------

void warn_of_open_defaults(const translation& found, configuration& to) {
  const auto is_v3 = found.rules == dialect::v3;
  auto by_default = [&to](const char* name) {
    auto i = to.origins.find(name);
    return i != to.origins.end()
           && i->second.is == origin::kind::wukongim_default;
  };
  const auto& x = to.values;
  auto& out = to.values.warnings;
  if (!x.auth.token_auth_on)
    out.push_back(std::string{is_v3 ? "gateway.token_auth_on" : "tokenAuthOn"}
                  + " (auth.token-auth-on) is off, so any client can log in as "
                    "any user");
  if (!x.http.manager_token_on)
    out.push_back(std::string{is_v3 ? "no token" : "no managerToken"}
                  + " is required (http.manager-token-on is off), so any "
                    "program in your private network that reaches "
                  + x.http.addr + " can read and send messages as any user");
  if (!is_v3 && by_default("monitor.addr"))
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

std::set<std::string> plugins_in(const std::string& folder) {
  std::set<std::string> res;
  std::error_code code;
  for (fs::directory_iterator i{folder, code};
       !code && i != fs::directory_iterator{}; i.increment(code))
    if (i->path().extension() == ".wkp")
      res.insert(i->path().filename());
  return res;
}

void note_v3_plugins(translation& to) {
  const auto folder
    = to.plugin_dir ? to.plugin_dir->text : to.data_dir->text + "/plugins";
  auto at = to.notes.begin();
  for (const auto& x : plugins_in(folder))
    at = to.notes.insert(at, {v3_plugin_warning(visible(x)), true}) + 1;
}

/// Names each plugin that v2 would run. A filter for messages would otherwise
/// stop without a sign. These notes come first, so that no limit drops them.
void note_plugins(std::set<std::string> names, translation& to) {
  names.merge(plugins_in(to.root_dir->text + "/plugins"));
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

/// WuKongIM would join the seed's cluster. A start as a single node would
/// instead serve clients from an empty store.
void check_seed(const translation& found, configuration& to) {
  const auto& seed = *found.seed;
  if (to.values.cluster.members.find(',') != std::string::npos) {
    to.values.warnings.push_back(
      seed.from.name + " has no effect: the node uses the list of all nodes");
    return;
  }
  const std::string where
    = found.rules == dialect::v3
        ? "cluster.nodes on every node"
        : "WK_CLUSTER_INITNODES on every node, such as \"1@node1 2@node2 "
          "3@node3\"";
  to.errors.push_back(located(
    {.text = "a node cannot join a cluster through a seed. List all nodes, "
             "including this one, in "
             + where
             + ". If the jindou cluster already runs, also add this node with "
               "`member add` in jindou-shell"},
    seed.from));
}

// -- the two versions ---------------------------------------------------------

result<translation, config_error> read_v2(const chosen_file& file,
                                          const wukongim_flags& flags,
                                          const environment& variables) {
  TRY(all, read_settings(file.text, file.path, variables));
  // In v2, the file and the variable win over --mode.
  if (!flags.mode.empty())
    all.try_emplace("mode", setting{flags.mode, {origin::kind::flag, "mode"}});
  auto plugins = plugins_to_install(all);
  auto res = translate(std::move(all));
  choose_v2_folders(res, variables);
  note_plugins(std::move(plugins), res);
  return res;
}

result<translation, config_error> read_v3(const chosen_file& file,
                                          const wukongim_flags& flags,
                                          const environment& variables) {
  TRY(all, v3::read_settings(file.text, file.path, variables));
  auto res = v3::translate(std::move(all));
  if (!flags.mode.empty())
    res.notes.push_back({"--mode has no effect: it is a flag of v2"});
  choose_v3_folders(res);
  if (res.has_plugins_on)
    note_v3_plugins(res);
  return res;
}

} // namespace

result<translation, config_error>
read_installation(const wukongim_flags& flags, const environment& variables) {
  TRY(file, choose_file(flags, variables));
  auto* read = file.rules == dialect::v3 ? read_v3 : read_v2;
  TRY(res, read(file, flags, variables));
  for (auto& x : res.given)
    if (x.to->unit == "ip:port")
      resolve_listen_address(x.text);
  return res;
}

void complete_mode(const translation& found, configuration& to) {
  to.values.wukongim = {found.root_dir->text, found.data_dir->text};
  if (found.has_open_api)
    apply_token_default(to);
  drop_wss_without_certificate(to);
  if (!has_rule(to.values, dialect_rule::route_has_request_host))
    choose_external_ip(to);
  warn_of_open_defaults(found, to);
  std::ranges::copy(found.errors, std::back_inserter(to.errors));
  check_plugins(found.plugins, to);
  if (found.seed)
    check_seed(found, to);
  for (const auto& x : found.notes)
    to.values.warnings.push_back(x.text);
}

std::vector<std::string> ignored_variable_warnings(const environment& all) {
  std::string names;
  for (const auto& x : all)
    if (x.first.starts_with("WK_"))
      names += " " + x.first;
  if (names.empty())
    return {};
  return {"these variables of WuKongIM have no effect without --wukongim:"
          + names.substr(0, 4'000)};
}

} // namespace jindou::configs::wk
