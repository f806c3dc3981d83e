#include "storage/backup/base/folders/file_list.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/log/entries/record.hpp"
#include "messages/system/numbers.hpp"
#include "storage/plain_file.hpp"

#include <array>
#include <utility>

namespace jindou::storage {

namespace {

constexpr std::size_t file_list_buffer_bytes = 65'536;

/// A key, two numbers and their separators.
constexpr std::size_t file_list_line_bytes_max = 192;

template <class Number>
bool read_listed_number(std::string_view text, Number& to) {
  const auto read = parse_number<Number>(text);
  to = read.value_or(to);
  return read.has_value();
}

error corrupt_file_list(const std::string& backup_dir, const char* why) {
  return {fault::corrupt, 0, 0, copy_file_list_path(backup_dir) + why};
}

} // namespace

std::optional<listed_file> parse_listed_file(std::string_view line) {
  const auto first = line.find(' ');
  const auto last = line.rfind(' ');
  if (first == last)
    return std::nullopt;
  listed_file res{std::string{line.substr(0, first)}, {}};
  if (!is_file_key(res.key)
      || !read_listed_number(line.substr(first + 1, last - first - 1),
                             res.sum.bytes)
      || !read_listed_number(line.substr(last + 1), res.sum.crc))
    return std::nullopt;
  return res;
}

result<void> file_list_writer::add(const listed_file& x) {
  unwritten_ += x.key + ' ' + std::to_string(x.sum.bytes) + ' '
                + std::to_string(x.sum.crc) + '\n';
  ++totals_.count;
  totals_.bytes += x.sum.bytes;
  return unwritten_.size() < file_list_buffer_bytes ? result<void>{} : flush();
}

result<listed_files> file_list_writer::finish() {
  if (!unwritten_.empty())
    TRY(flush());
  return totals_;
}

result<void> file_list_writer::flush() {
  TRY(file, plain_file::open(path_, exists_ ? plain_file::mode::append
                                            : plain_file::mode::create));
  exists_ = true;
  const auto text = std::exchange(unwritten_, {});
  totals_.list_crc = record::crc32c(as_bytes(text), totals_.list_crc);
  return file.write(as_bytes(text));
}

result<void> verify_file_list(const std::string& backup_dir,
                              const listed_files& wanted) {
  if (wanted.count == 0)
    return {};
  const auto sum = read_summed(copy_file_list_path(backup_dir), {});
  if (!sum && sum.error().what == fault::not_found)
    return corrupt_file_list(backup_dir, " is missing");
  TRY(sum);
  if (sum->crc != wanted.list_crc)
    return corrupt_file_list(backup_dir, " differs from what backup.txt says");
  return {};
}

file_list_reader::file_list_reader(const std::string& backup_dir)
    : lines_(copy_file_list_path(backup_dir)) {
  next();
}

std::optional<listed_file> file_list_reader::next() {
  std::array<char, file_list_line_bytes_max> line{};
  lines_.getline(line.data(), line.size());
  return std::exchange(ahead_,
                       lines_ ? parse_listed_file(line.data()) : std::nullopt);
}

std::optional<file_sum> file_list_reader::find(const std::string& key) {
  while (ahead_ && ahead_->key < key)
    next();
  if (ahead_ && ahead_->key == key)
    return ahead_->sum;
  return std::nullopt;
}

result<void>
each_listed_file(const std::string& backup_dir, const listed_files& wanted,
                 const std::function<result<void>(const listed_file&)>& f) {
  TRY(verify_file_list(backup_dir, wanted));
  file_list_reader list{backup_dir};
  for (std::uint64_t i = 0; i < wanted.count; ++i) {
    const auto x = list.next();
    if (!x)
      return corrupt_file_list(backup_dir, " has a line that cannot be read");
    TRY(f(*x));
  }
  return {};
}

} // namespace jindou::storage
