#include "storage/backup/log/log_folder.hpp"

#include "messages/system/numbers.hpp"
#include "storage/plain_file.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

namespace jindou::storage::backup_log {

namespace {

constexpr std::string_view segment_suffix = ".log";
constexpr std::string_view files_suffix = ".files";

std::string segment_name(std::uint64_t number, std::string_view suffix) {
  auto res = std::to_string(number);
  res.insert(0, 8 - std::min<std::size_t>(res.size(), 8), '0');
  return res.append(suffix);
}

/// A folder that cannot be read counts as empty.
std::vector<std::string> names_in_folder(const std::string& path) {
  std::vector<std::string> res;
  std::error_code code;
  for (std::filesystem::directory_iterator i{path, code}; !code && i != end(i);
       i.increment(code))
    res.push_back(i->path().filename());
  return res;
}

std::vector<std::uint64_t> numbers_with(const std::string& path,
                                        std::string_view suffix) {
  std::vector<std::uint64_t> res;
  for (const auto& name : names_in_folder(path)) {
    const auto number = leading_number<std::uint64_t>(name).value_or(0);
    if (name == segment_name(number, suffix))
      res.push_back(number);
  }
  std::ranges::sort(res);
  return res;
}

} // namespace

std::string log_folder(const std::string& backup_dir, node_id node) {
  return std::filesystem::path{backup_dir}
         / ("log-node-" + std::to_string(node));
}

bool is_history_id(std::string_view x) {
  return x.size() == 16
         && x.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

history_folder::history_folder(const std::string& log_folder, std::string id)
    : id_(std::move(id)), path_(log_folder + '/' + id_) {
  // nop
}

std::string history_folder::segment_path(std::uint64_t number) const {
  return path_ + '/' + segment_name(number, segment_suffix);
}

std::string history_folder::files_folder(std::uint64_t number) const {
  return path_ + '/' + segment_name(number, files_suffix);
}

std::vector<std::uint64_t> history_folder::segments() const {
  return numbers_with(path_, segment_suffix);
}

result<void> history_folder::remove_before(std::uint64_t number) const {
  for (const auto suffix : {segment_suffix, files_suffix})
    for (const auto old : numbers_with(path_, suffix)) {
      const auto path = path_ + '/' + segment_name(old, suffix);
      std::error_code code;
      if (old < number)
        std::filesystem::remove_all(path, code);
      if (code)
        return system_error(code.value(), "remove " + path);
    }
  return {};
}

std::uint64_t history_folder::segment_bytes() const {
  std::uint64_t res = 0;
  for (const auto number : segments()) {
    std::error_code gone;
    const auto size = std::filesystem::file_size(segment_path(number), gone);
    res += gone ? 0 : size;
  }
  return res;
}

std::uint64_t history_folder::bytes() const {
  std::uint64_t res = 0;
  std::error_code code;
  for (std::filesystem::recursive_directory_iterator i{path_, code};
       !code && i != end(i); i.increment(code)) {
    std::error_code no_file;
    const auto size = i->file_size(no_file);
    res += no_file ? 0 : size;
  }
  return res;
}

std::vector<history_folder> histories_in(const std::string& log_folder) {
  auto names = names_in_folder(log_folder);
  std::ranges::sort(names);
  std::vector<history_folder> res;
  for (auto& name : names)
    if (is_history_id(name))
      res.emplace_back(log_folder, std::move(name));
  return res;
}

} // namespace jindou::storage::backup_log
