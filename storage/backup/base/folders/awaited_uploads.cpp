#include "storage/backup/base/folders/awaited_uploads.hpp"

#include "messages/basics/hash.hpp"
#include "messages/basics/try.hpp"
#include "messages/system/numbers.hpp"
#include "storage/backup/base/folders/file_folder.hpp"
#include "storage/plain_file.hpp"

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <unistd.h>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

std::uint64_t hash_of_file_key(std::string_view key) {
  return hash64{}.add(key).value();
}

std::string awaited_line(std::uint64_t hash, std::uint64_t bytes) {
  return '+' + std::to_string(hash) + ' ' + std::to_string(bytes) + '\n';
}

bool read_awaited_number(std::string_view text, std::uint64_t& to) {
  const auto read = parse_number<std::uint64_t>(text);
  to = read.value_or(to);
  return read.has_value();
}

} // namespace

std::string awaited_uploads::add(std::string_view key, std::uint64_t bytes) {
  const auto hash = hash_of_file_key(key);
  return insert(hash, bytes) ? awaited_line(hash, bytes) : "";
}

std::string awaited_uploads::remove(std::string_view key) {
  const auto hash = hash_of_file_key(key);
  return erase(hash) ? '-' + std::to_string(hash) + '\n' : "";
}

void awaited_uploads::replay(std::string_view line) {
  const auto space = line.find(' ');
  std::uint64_t hash = 0;
  std::uint64_t bytes = 0;
  if (line.starts_with('-') && read_awaited_number(line.substr(1), hash))
    erase(hash);
  else if (line.starts_with('+') && space != std::string_view::npos
           && read_awaited_number(line.substr(1, space - 1), hash)
           && read_awaited_number(line.substr(space + 1), bytes))
    insert(hash, bytes);
}

bool awaited_uploads::contains(std::string_view key) const {
  return all_.contains(hash_of_file_key(key));
}

std::string awaited_uploads::journal() const {
  std::vector<std::pair<std::uint64_t, upload>> sorted{all_.begin(),
                                                       all_.end()};
  std::ranges::sort(sorted, {}, [](const auto& x) { return x.second.number; });
  std::string res;
  for (const auto& [hash, x] : sorted)
    res += awaited_line(hash, x.bytes);
  return res;
}

bool awaited_uploads::insert(std::uint64_t hash, std::uint64_t bytes) {
  if (!all_.try_emplace(hash, upload{bytes, next_number_++}).second)
    return false;
  bytes_ += bytes;
  if (all_.size() > count_max)
    forget_oldest();
  return true;
}

bool awaited_uploads::erase(std::uint64_t hash) {
  const auto found = all_.extract(hash);
  if (found)
    bytes_ -= found.mapped().bytes;
  return !found.empty();
}

void awaited_uploads::forget_oldest() {
  std::vector<std::pair<std::uint64_t, std::uint64_t>> by_age;
  by_age.reserve(all_.size());
  for (const auto& [hash, x] : all_)
    by_age.emplace_back(x.number, hash);
  const auto kept = by_age.begin() + (count_max / 10);
  std::ranges::nth_element(by_age, kept);
  std::for_each(by_age.begin(), kept, [this](auto x) { erase(x.second); });
}

std::string awaited_uploads_path(const std::string& data_dir) {
  return data_dir + "/awaited-uploads";
}

std::string copy_awaited_uploads_path(const std::string& backup_dir) {
  return copy_files_path(backup_dir) + "/.awaited-uploads";
}

awaited_uploads read_awaited_uploads(const std::string& path,
                                     awaited_uploads to) {
  std::ifstream in{path};
  // A last line without a line break is incomplete.
  for (std::string line; std::getline(in, line) && !in.eof();)
    to.replay(line);
  return to;
}

result<void> write_awaited_uploads(const std::string& path,
                                   const awaited_uploads& x) {
  return replace_file(path, x.journal());
}

result<void> copy_awaited_uploads(const std::string& from,
                                  const std::string& to) {
  const auto all = read_awaited_uploads(from, read_awaited_uploads(to));
  if (all.size() == 0)
    return {};
  TRY(make_folders_for(to));
  return write_awaited_uploads(to, all);
}

} // namespace jindou::storage
