#include "apps/shell/secret_search.hpp"

#include "configs/src/input/sources.hpp"
#include "configs/src/parsers/address.hpp"
#include "messages/text/secret_text.hpp"

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <utility>

namespace jindou::shell {

namespace {

void look_into(const std::string& path, secret_search& to) {
  errno = 0;
  std::ifstream in{path};
  if (!in) {
    if (errno != ENOENT && errno != ENOTDIR)
      to.closed.push_back(path);
    return;
  }
  if (auto line = first_secret_line(in))
    to.found.push_back({line->secret, path, line->problem_text()});
}

std::string secret_folder(const option_values& x) {
  return x.inspection.secret_dir.empty() ? x.node.data_dir
                                         : x.inspection.secret_dir;
}

} // namespace

local_node find_local_node(const configs::environment& variables) {
  local_node res{.folders = {".", "data", "/var/lib/jindou"}};
  auto own = configs::load({.variables = variables});
  if (own.origins.contains("node.data-dir")
      || own.origins.contains("inspection.secret-dir"))
    res.folders.insert(res.folders.begin(), secret_folder(own.values));
  // The node may have got --wukongim as a flag, which the shell cannot see.
  auto v2 = configs::load({.variables = variables, .wukongim = true});
  if (auto folder = secret_folder(v2.values);
      std::ranges::count(res.folders, folder) == 0)
    res.folders.push_back(std::move(folder));
  if (auto at = configs::parse_address(own.values.inspection.addr);
      at && at->port != 0) {
    if (configs::takes_all(*at))
      at->ip = "127.0.0.1";
    res.address = to_string(*at);
  }
  return res;
}

secret_search search_secrets(const std::vector<std::string>& folders) {
  secret_search res;
  for (auto* role : {"operate", "look", "moderate"})
    for (auto& folder : folders)
      look_into(folder + "/" + role + ".secret", res);
  return res;
}

secret_search read_secret_file(const std::string& path) {
  secret_search res;
  look_into(path, res);
  return res;
}

} // namespace jindou::shell
