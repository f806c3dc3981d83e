#include "storage/backup/offsite/format/settings.hpp"

#include "messages/basics/try.hpp"
#include "messages/text/percent_encoding.hpp"
#include "messages/wire/base64.hpp"
#include "storage/backup/base/secret_copies.hpp"
#include "storage/backup/offsite/stores/local_files.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>
#include <set>

namespace jindou::storage::offsite {

namespace {

/// A list of forbidden words is the largest of these files.
constexpr std::size_t setting_bytes_max = 4 << 20;

/// JSON needs valid UTF-8, and a restore makes a path of the name.
bool is_setting_name(const std::filesystem::path& x) {
  const nlohmann::json text = x.native();
  return x.has_filename() && x.is_relative() && std::ranges::count(x, "..") == 0
         && text.dump(-1, ' ', false, nlohmann::json::error_handler_t::ignore)
              == text.dump(-1, ' ', false,
                           nlohmann::json::error_handler_t::replace);
}

void pack_setting(nlohmann::json& to, const std::string& name,
                  const std::string& path) {
  if (const auto bytes = read_whole_file(path, setting_bytes_max);
      bytes && is_setting_name(name))
    to[name] = wire::base64_encode(as_bytes(*bytes));
}

/// Returns the names of the files, one in each line.
result<std::string> unpack_group(const nlohmann::json& all, const char* group,
                                 const std::filesystem::path& dir) {
  const auto invalid
    = failure(fault::corrupt, "the copy of the secrets is invalid");
  const auto files = all.find(group);
  if (files == all.end() || !files->is_object())
    return invalid;
  std::string res;
  for (const auto& [name, text] : files->items()) {
    const auto bytes = text.is_string()
                         ? wire::base64_decode(text.get<std::string>())
                         : std::nullopt;
    if (!bytes || !is_setting_name(name))
      return invalid;
    TRY(append_to_file(dir / name, *bytes));
    res.append(name).append("\n");
  }
  return res;
}

} // namespace

std::string pack_settings(const settings_paths& x) {
  namespace fs = std::filesystem;
  auto secrets = nlohmann::json::object();
  auto configuration = nlohmann::json::object();
  std::set<fs::path> packed;
  std::error_code code;
  for (const auto& name : secret_names(x.data_dir, x.named)) {
    pack_setting(secrets, name, fs::path{x.data_dir} / name);
    packed.insert(fs::weakly_canonical(fs::path{x.data_dir} / name, code));
  }
  for (const auto& path : x.named) {
    if (!packed.insert(fs::weakly_canonical(path, code)).second)
      continue;
    auto name = fs::path{path}.filename().string();
    if (configuration.contains(name))
      name = percent_encoded(path);
    pack_setting(configuration, name, path);
  }
  return nlohmann::json{{"secrets", secrets}, {"configuration", configuration}}
    .dump();
}

result<void> unpack_settings(std::string_view packed,
                             const std::string& secrets_dir,
                             const std::string& configuration_dir) {
  const auto all = nlohmann::json::parse(packed, nullptr, false);
  TRY(unpack_group(all, "configuration", configuration_dir));
  TRY(names, unpack_group(all, "secrets", secrets_dir));
  return append_to_file(secrets_dir + "/secrets.txt", names);
}

} // namespace jindou::storage::offsite
