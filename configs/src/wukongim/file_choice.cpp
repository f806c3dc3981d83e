#include "configs/src/wukongim/file_choice.hpp"

#include "configs/src/input/strict_load.hpp"
#include "configs/src/wukongim/v3/files.hpp"
#include "messages/basics/try.hpp"

#include <array>
#include <pwd.h>
#include <unistd.h>
#include <utility>

namespace jindou::configs::wk {

namespace {

namespace fs = std::filesystem;

/// Returns a file or a variable that shows an installation of v2, or "".
std::string sign_of_v2(const environment& variables) {
  for (const auto* name : {"WK_ROOTDIR", "WK_DATADIR", "WK_MANAGERTOKEN"})
    if (!variable_value(variables, name).empty())
      return name;
  const auto root = usual_root(variables);
  std::error_code ignored;
  for (const auto* name : {"wk.yaml", "jindou/store.db"})
    if (fs::is_regular_file(root / name, ignored))
      return root / name;
  return {};
}

/// The two versions have other data folders and other protections, so a guess
/// could serve an empty store or drop a check.
result<chosen_file, config_error> usual_choice(const environment& variables) {
  auto path = v3::usual_file();
  const auto of_v3 = path.empty() ? v3::own_variable_in(variables) : path;
  if (of_v3.empty())
    return chosen_file{dialect::v2, usual_root(variables) / "wk.yaml"};
  const auto of_v2 = sign_of_v2(variables);
  if (of_v2.empty())
    return chosen_file{dialect::v3, std::move(path)};
  return config_error{
    .file = "--wukongim",
    .text = of_v2 + " belongs to WuKongIM v2, but " + of_v3
            + " belongs to v3. Remove one of them, or name the file with "
              "--config. For only variables, write --config= for v2, or "
              "-config= for v3"};
}

result<chosen_file, config_error> choice_of(const wukongim_flags& flags,
                                            const environment& variables) {
  if (!flags.config)
    return usual_choice(variables);
  const auto& path = *flags.config;
  if (!flags.has_config_of_v3 && !v3::is_toml_name(path))
    return chosen_file{dialect::v2, path};
  return chosen_file{dialect::v3, path.empty() ? v3::usual_file() : path};
}

} // namespace

fs::path usual_root(const environment& variables) {
  auto home = variable_value(variables, "HOME");
  passwd entry{};
  passwd* found = nullptr;
  std::array<char, 4'096> buffer{};
  if (home.empty())
    ::getpwuid_r(::getuid(), &entry, buffer.data(), buffer.size(), &found);
  return fs::path{found != nullptr ? found->pw_dir : home} / "wukongim";
}

result<chosen_file, config_error> choose_file(const wukongim_flags& flags,
                                              const environment& variables) {
  TRY(res, choice_of(flags, variables));
  // Without --config, use the flags of the entry point of v2's image.
  const auto may_be_missing = res.rules == dialect::v2
                              && (flags.ignore_missing_config || !flags.config);
  // Docker mounts a directory if the file to be mounted does not exist.
  std::error_code ignored;
  const auto found = fs::status(res.path, ignored).type();
  const auto is_missing
    = found == fs::file_type::not_found || found == fs::file_type::directory;
  if (res.path.empty() || (may_be_missing && is_missing))
    return res;
  auto text = read_file(res.path);
  if (!text)
    return config_error{.file = res.path, .text = text.error().text};
  res.text = *std::move(text);
  return res;
}

} // namespace jindou::configs::wk
