#include "storage/backup/base/copy_manifest.hpp"

#include "messages/log/entries/record.hpp"
#include "messages/system/numbers.hpp"
#include "messages/system/time.hpp"
#include "storage/backup/base/secret_copies.hpp"
#include "storage/backup/log/log_folder.hpp"
#include "storage/plain_file.hpp"

#include <array>
#include <filesystem>
#include <map>
#include <unistd.h>

namespace jindou::storage {

namespace {

constexpr std::string_view first_line = "jindou-backup 1\n";
constexpr std::size_t manifest_bytes_max = 4'096;

error unreadable(const std::string& why) {
  return {fault::corrupt, 0, 0, "the manifest of the backup " + why};
}

result<std::uint64_t> number_in(std::string_view text, std::string_view name) {
  auto wanted = "\n" + std::string{name} + " ";
  auto at = text.find(wanted);
  if (at == text.npos)
    return unreadable("has no " + std::string{name});
  auto rest = text.substr(at + wanted.size());
  const auto res = take_leading_number<std::uint64_t>(rest);
  if (!res || !rest.starts_with('\n'))
    return unreadable("has a wrong " + std::string{name});
  return *res;
}

std::string lines_of(const missing_files& x) {
  if (x == missing_files{})
    return {};
  return "\nfiles-missing " + std::to_string(x.saved) + "\nfiles-lost "
         + std::to_string(x.lost) + "\nfiles-lost-at "
         + std::to_string(x.lost_at);
}

/// These lines are absent if nothing was missing, and in older backups.
missing_files missing_in_manifest(std::string_view text) {
  const auto number = [text](std::string_view name) {
    const auto x = number_in(text, name);
    return x ? *x : 0;
  };
  return {number("files-missing"), number("files-lost"),
          number("files-lost-at")};
}

std::string lines_of(const listed_files& x) {
  if (x == listed_files{})
    return {};
  return "\nfiles " + std::to_string(x.count) + "\nfiles-bytes "
         + std::to_string(x.bytes) + "\nfiles-crc32c "
         + std::to_string(x.list_crc) + "\nfiles-partial "
         + (x.is_partial ? "1" : "0") + lines_of(x.missing);
}

result<listed_files> files_in_manifest(std::string_view text) {
  if (text.find("\nfiles") == std::string_view::npos)
    return listed_files{};
  const std::array all{number_in(text, "files"), number_in(text, "files-bytes"),
                       number_in(text, "files-crc32c"),
                       number_in(text, "files-partial")};
  for (const auto& x : all)
    if (!x)
      return x.error();
  return listed_files{*all[0], *all[1], static_cast<std::uint32_t>(*all[2]),
                      *all[3] != 0, missing_in_manifest(text)};
}

std::string lines_of(const log_start& x) {
  if (x.history.empty())
    return {};
  return "\nlog-history " + x.history + "\nlog-segment "
         + std::to_string(x.segment);
}

log_start log_in_manifest(std::string_view text) {
  constexpr std::string_view name = "\nlog-history ";
  const auto at = text.find(name);
  const auto segment = number_in(text, "log-segment");
  if (at == std::string_view::npos || !segment)
    return {};
  const auto rest = text.substr(at + name.size());
  const auto id = rest.substr(0, rest.find('\n'));
  if (!backup_log::is_history_id(id))
    return {};
  return {std::string{id}, *segment};
}

result<copy_manifest> sum_up(plain_file& file, const chunk_fun& each) {
  copy_manifest res;
  for (byte_vector chunk(1 << 20);;) {
    auto n = file.read(chunk);
    if (!n)
      return n.error();
    if (*n == 0)
      return res;
    auto some = byte_span{chunk}.first(*n);
    res.crc = record::crc32c(some, res.crc);
    res.bytes += *n;
    if (auto done = each(some, res.bytes); !done)
      return done.error();
  }
}

} // namespace

std::string date_of(const copy_manifest& x) {
  return utc_text(static_cast<std::int64_t>(x.made / 1'000), "%F %T UTC");
}

std::string render(const copy_manifest& x) {
  // The files precede `made`, so that a truncated manifest cannot hide them.
  return std::string{first_line} + "bytes " + std::to_string(x.bytes)
         + "\ncrc32c " + std::to_string(x.crc) + lines_of(x.files)
         + lines_of(x.log) + "\nmade " + std::to_string(x.made) + "\ndate "
         + date_of(x) + "\n";
}

result<copy_manifest> parse_manifest(std::string_view saved) {
  // A .txt may come back from Windows, or from FTP, with other ends of lines.
  std::string text{saved.substr(saved.starts_with("\xef\xbb\xbf") ? 3 : 0)};
  std::erase(text, '\r');
  if (!text.starts_with(first_line))
    return unreadable("is of another kind or version");
  auto bytes = number_in(text, "bytes");
  if (!bytes)
    return bytes.error();
  auto crc = number_in(text, "crc32c");
  if (!crc)
    return crc.error();
  auto made = number_in(text, "made");
  if (!made)
    return made.error();
  auto files = files_in_manifest(text);
  if (!files)
    return files.error();
  return copy_manifest{*bytes, static_cast<std::uint32_t>(*crc), *made, *files,
                       log_in_manifest(text)};
}

std::string copy_store_path(const std::string& dir) {
  return dir + "/store.db";
}

std::string copy_manifest_path(const std::string& dir) {
  return dir + "/backup.txt";
}

std::string copy_files_path(const std::string& dir) {
  return dir + "/files";
}

std::string copy_file_list_path(const std::string& dir) {
  return dir + "/files.list";
}

result<copy_manifest> read_manifest(const std::string& dir) {
  auto file = plain_file::open(copy_manifest_path(dir), plain_file::mode::read);
  if (std::error_code code; !std::filesystem::exists(dir, code))
    return error{fault::not_found, 0, 0, dir + " is not there"};
  if (!file && file.error().what == fault::not_found)
    return error{fault::corrupt, 0, 0,
                 dir + " holds no whole backup: it has no backup.txt"};
  if (!file)
    return file.error();
  byte_vector bytes(manifest_bytes_max);
  auto n = file->read(bytes);
  if (!n)
    return n.error();
  return parse_manifest(as_text(byte_span{bytes}.first(*n)));
}

result<void> read_copy(const std::string& path, const copy_manifest& wanted,
                       const chunk_fun& each) {
  auto file = plain_file::open(path, plain_file::mode::read);
  auto found = file ? sum_up(*file, each) : file.error();
  if (!found)
    return found.error();
  if (found->bytes == wanted.bytes && found->crc == wanted.crc)
    return {};
  return error{fault::corrupt, 0, 0,
               path + " differs from what backup.txt says: "
                 + std::to_string(found->bytes) + " bytes of "
                 + std::to_string(wanted.bytes)
                 + (found->bytes == wanted.bytes ? ", changed" : "")};
}

result<copy_manifest> verify_copy(const std::string& dir,
                                  const progress_fun& progress) {
  auto res = read_manifest(dir);
  if (!res)
    return res;
  auto same
    = read_copy(copy_store_path(dir), *res, [&](byte_span, std::uint64_t sum) {
        return !progress || progress(sum, res->bytes)
                 ? result<void>{}
                 : error{fault::io, 0, 0, "the verification was cancelled"};
      });
  return same ? res : same.error();
}

result<void> make_copy_folder(const std::string& dir) {
  namespace fs = std::filesystem;
  std::error_code code;
  if (auto done = make_folder(dir); !done)
    return done;
  auto empty = fs::is_empty(dir, code);
  if (code)
    return system_error(code.value(), "look into " + dir);
  if (!empty)
    return error{fault::foreign, 0, 0,
                 dir + " is not empty. Name a new or an empty folder"};
  return {};
}

std::string copy_mark_path(const std::string& dir) {
  return dir + "/unfinished";
}

void drop_copy(const std::string& dir) {
  ::unlink(copy_manifest_path(dir).c_str()); // the last thing written
  for (auto suffix : {"", "-wal", "-shm"})   // of who has looked into it
    ::unlink((copy_store_path(dir) + suffix).c_str());
  drop_secrets(dir);
  drop_copied_files(dir);
  ::unlink(copy_mark_path(dir).c_str());
}

void drop_copied_files(const std::string& dir) {
  ::unlink(copy_file_list_path(dir).c_str());
  std::error_code ignored;
  std::filesystem::remove_all(copy_files_path(dir), ignored);
}

result<copy_manifest> seal_copy(const std::string& dir, std::uint64_t now_ms,
                                const progress_fun& progress,
                                const listed_files& files,
                                const log_start& log) {
  auto store = plain_file::open(copy_store_path(dir), plain_file::mode::read);
  if (!store)
    return store.error();
  if (auto done = store->sync(); !done)
    return done.error();
  auto size = store->size();
  if (!size)
    return size.error();
  auto summed = sum_up(*store, [&](byte_span, std::uint64_t sum) {
    return progress(sum, *size)
             ? result<void>{}
             : error{fault::io, 0, 0, "the copy was given up"};
  });
  if (!summed)
    return summed;
  copy_manifest res{summed->bytes, summed->crc, now_ms, files, log};
  auto file
    = plain_file::open(copy_manifest_path(dir), plain_file::mode::create);
  if (!file)
    return file.error();
  auto text = render(res);
  if (auto done = file->write(as_bytes(text)); !done)
    return done.error();
  if (auto done = file->sync(); !done)
    return done.error();
  if (auto done = sync_folder(dir); !done)
    return done.error();
  return res;
}

} // namespace jindou::storage
