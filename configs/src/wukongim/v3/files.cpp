#include "configs/src/wukongim/v3/files.hpp"

#include "messages/text/text_encoding.hpp"

#include <filesystem>

namespace jindou::configs::wk::v3 {

namespace {

namespace fs = std::filesystem;

constexpr auto usual_name = "wukongim.toml";
constexpr auto package_folder = "/etc/wukongim";

/// A start of v3 without a file needs the first two. The others protect
/// something, and would have no effect with the rules of v2.
constexpr const char* own_variables[]{
  "WK_NODE_DATA_DIR",         "WK_CLUSTER_LISTEN_ADDR",
  "WK_API_LISTEN_ADDR",       "WK_GATEWAY_LISTENERS",
  "WK_GATEWAY_TOKEN_AUTH_ON", "WK_WEBHOOK_BEFORE_SEND_ENABLED"};

/// Returns the path of v3's file in a folder, also if its name is in capitals.
std::string usual_file_in(const fs::path& folder) {
  std::error_code code;
  // Only v3's group can read the folder of its package. The start must then
  // fail, and not go on with the open defaults of v2.
  if (fs::exists(folder / usual_name, code)
      || (code == std::errc::permission_denied && folder == package_folder))
    return folder / usual_name;
  for (fs::directory_iterator i{folder, code};
       !code && i != fs::directory_iterator{}; i.increment(code))
    if (lower_case(i->path().filename().native()) == usual_name)
      return i->path();
  return {};
}

} // namespace

bool is_toml_name(const std::string& path) {
  const auto name = lower_case(fs::path{path}.filename().native());
  return name.ends_with(".toml") || name.contains(".toml.");
}

std::string usual_file() {
  for (const auto* folder : {".", "./conf", package_folder})
    if (auto path = usual_file_in(folder); !path.empty())
      return path;
  return {};
}

std::string own_variable_in(const environment& variables) {
  for (const auto* name : own_variables)
    if (!variable_value(variables, name).empty())
      return name;
  return {};
}

std::string data_folder_around(const std::string& path) {
  std::error_code code;
  // Early versions of v3 did not write the first of the two signs.
  for (auto at = fs::weakly_canonical(fs::absolute(path, code), code);
       at.has_relative_path(); at = at.parent_path())
    if (fs::exists(at / "DATA-FORMAT.json", code)
        || fs::is_directory(at / "slotmeta", code))
      return at;
  return {};
}

} // namespace jindou::configs::wk::v3
