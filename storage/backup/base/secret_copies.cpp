#include "storage/backup/base/secret_copies.hpp"

#include "messages/basics/try.hpp"
#include "storage/plain_file.hpp"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <set>
#include <sstream>
#include <unistd.h>

namespace jindou::storage {

namespace {

namespace fs = std::filesystem;

constexpr auto secret_list_name = "secrets.txt";

/// The limit for one file. A bundle of all public CAs has about 200 KiB.
constexpr std::size_t secret_file_bytes_max = 1 << 20;

/// True if `name` stays inside its directory and is no file of the backup
/// itself.
bool is_secret_name(const fs::path& name) {
  const auto& text = name.native();
  return name.has_filename() && name.is_relative()
         && text.find_first_of({'\n', '\r', '\0'}) == std::string::npos
         && std::ranges::count(name, "..") + std::ranges::count(name, ".") == 0
         && !text.starts_with("store.db") && text != "backup.txt"
         && text != "files" && text != "files.list" && text != secret_list_name;
}

result<std::string> read_small_file(const fs::path& path) {
  TRY(file, plain_file::open(path, plain_file::mode::read));
  byte_vector bytes(secret_file_bytes_max);
  TRY(n, file.read(bytes));
  return std::string{as_text(byte_span{bytes}.first(n))};
}

result<void> write_atomically(const fs::path& path, const std::string& text) {
  TRY(make_folder(path.parent_path()));
  return replace_file(path, text);
}

/// Returns the path of `file` relative to `dir`. Either path may lead through
/// symbolic links, and the file itself may be a link to another place.
fs::path path_within(const fs::path& dir, const fs::path& file) {
  std::error_code code;
  auto whole = fs::absolute(file, code).lexically_normal();
  for (auto parent = whole; parent.has_relative_path();) {
    parent = parent.parent_path();
    if (fs::equivalent(parent, dir, code))
      return whole.lexically_relative(parent);
  }
  return fs::relative(file, dir, code);
}

std::set<fs::path> secrets_in(const fs::path& dir,
                              const std::vector<std::string>& configured) {
  std::set<fs::path> res;
  std::error_code code;
  for (fs::directory_iterator i{dir, code}; !code && i != end(i);
       i.increment(code)) {
    auto kind = i->path().extension();
    // A file that the node does not use and cannot read must not fail backups.
    if ((kind == ".token" || kind == ".secret" || kind == ".key")
        && ::access(i->path().c_str(), R_OK) == 0)
      res.insert(i->path().filename());
  }
  for (const auto& x : configured)
    res.insert(path_within(dir, x));
  std::erase_if(res, [&](const fs::path& name) {
    // The size of anything but a regular file is the highest number.
    return !is_secret_name(name)
           || fs::file_size(dir / name, code) > secret_file_bytes_max;
  });
  return res;
}

/// Backups of earlier releases have no list, and at most three secrets.
result<std::set<fs::path>> listed_secrets(const fs::path& backup_dir) {
  auto list = read_small_file(backup_dir / secret_list_name);
  if (!list && list.error().what != fault::not_found)
    return list.error();
  auto text = list ? *list : std::string{};
  std::erase(text, '\r');
  std::set<fs::path> res{"manager.token", "look.secret", "operate.secret"};
  std::istringstream lines{text};
  for (std::string name; std::getline(lines, name);)
    if (is_secret_name(name))
      res.emplace(name);
  return res;
}

} // namespace

result<void> save_secrets(const std::string& data_dir,
                          const std::vector<std::string>& configured,
                          const std::string& backup_dir) {
  auto names = secrets_in(data_dir, configured);
  std::string list;
  for (const auto& name : names)
    list += name.string() + '\n';
  // The list comes first, so that `drop_secrets` finds every copied file.
  TRY(write_atomically(fs::path{backup_dir} / secret_list_name, list));
  for (const auto& name : names) {
    TRY(text, read_small_file(data_dir / name));
    TRY(write_atomically(backup_dir / name, text));
  }
  return {};
}

std::vector<std::string>
secret_names(const std::string& data_dir,
             const std::vector<std::string>& configured) {
  const auto names = secrets_in(data_dir, configured);
  return {names.begin(), names.end()};
}

result<std::vector<std::string>> restore_secrets(const std::string& backup_dir,
                                                 const std::string& data_dir) {
  TRY(names, listed_secrets(backup_dir));
  std::vector<std::string> differing;
  for (const auto& name : names) {
    auto text = read_small_file(backup_dir / name);
    if (!text && text.error().what == fault::not_found)
      continue;
    TRY(text);
    auto target = data_dir / name;
    if (std::error_code ignored; !fs::exists(target, ignored)) {
      TRY(write_atomically(target, *text));
    } else if (auto kept = read_small_file(target); !kept || *kept != *text) {
      differing.push_back(target);
    }
  }
  return differing;
}

void drop_secrets(const std::string& backup_dir) {
  auto names = listed_secrets(backup_dir);
  if (!names)
    return;
  auto drop = [&backup_dir](const fs::path& name) {
    auto path = (backup_dir / name).string();
    ::unlink(path.c_str());
    ::unlink((path + ".new").c_str());
    for (auto x = name.parent_path(); !x.empty(); x = x.parent_path())
      ::rmdir((backup_dir / x).c_str());
  };
  std::ranges::for_each(*names, drop);
  drop(secret_list_name);
}

} // namespace jindou::storage
