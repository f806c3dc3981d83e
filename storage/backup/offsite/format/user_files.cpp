#include "storage/backup/offsite/format/user_files.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/log/log_format.hpp"
#include "storage/backup/offsite/age/primitives.hpp"
#include "storage/backup/offsite/stores/local_files.hpp"
#include "storage/log.hpp"

#include <algorithm>
#include <unistd.h>

namespace jindou::storage::offsite {

namespace {

constexpr std::size_t file_hash_digits = 32;

/// Names go into URLs, so this skips what somebody else has put there.
bool is_piece_of_file(std::string_view x) {
  return x.find_first_not_of("0123456789abcdef") >= file_hash_digits
         && x.size() >= file_hash_digits
         && x.find_first_not_of("0123456789-.new", file_hash_digits)
              == std::string_view::npos;
}

/// Passes the whole lines of `text` on, and leaves the rest in it.
result<void> take_listed_files(std::string& text, const listed_file_fun& each) {
  std::string_view rest{text};
  for (auto end = rest.find('\n'); end != std::string_view::npos;
       end = rest.find('\n')) {
    const auto x = parse_listed_file(rest.substr(0, end));
    if (!x)
      return failure(fault::corrupt, "a base has an invalid list of files");
    TRY(each(*x));
    rest.remove_prefix(end + 1);
  }
  text.erase(0, text.size() - rest.size());
  return {};
}

} // namespace

std::uint64_t pieces_of_file(std::uint64_t bytes) {
  return bytes == 0 ? 1 : ((bytes - 1) / piece_bytes) + 1;
}

std::string user_files::hash_of(std::string_view key) const {
  return archive_.keyed_hash("file " + std::string{key});
}

std::uint64_t user_files::id_of(std::string_view key) const {
  return id_in(hash_of(key));
}

std::string user_files::piece_name(std::string_view key, std::uint64_t index,
                                   std::uint64_t file_bytes) const {
  const auto is_last = index + 1 == pieces_of_file(file_bytes);
  return folder_ + hash_of(key) + (is_last ? "" : '-' + std::to_string(index));
}

result<void>
user_files::each_piece(const std::function<void(const piece&)>& each) const {
  return archive_.list(
    folder_, [&](std::string_view name, std::uint64_t bytes) {
      if (const auto last = name.substr(folder_.size()); is_piece_of_file(last))
        each({name, bytes, id_in(last), last.size() == file_hash_digits,
              last.ends_with(".new")});
    });
}

result<file_ids> user_files::list(bool only_complete) const {
  file_ids res;
  TRY(each_piece([&](const piece& x) {
    if (!only_complete || x.is_last)
      res.insert(x.id);
  }));
  return res;
}

result<bool> user_files::upload(const std::string& key, const file_sum* sum,
                                const std::vector<std::string>& folders) const {
  for (const auto& folder : folders) {
    const auto path = (folder + '/').append(key);
    const auto found = read_summed(path, {});
    if (!found || (sum != nullptr && *found != *sum))
      continue;
    TRY(upload_from(path, key, found->bytes));
    return true;
  }
  return false;
}

result<void> user_files::upload_from(const std::string& path,
                                     std::string_view key,
                                     std::uint64_t bytes) const {
  TRY(file, plain_file::open(path, plain_file::mode::read));
  std::string previous;
  for (std::uint64_t i = 0; i < pieces_of_file(bytes); ++i) {
    TRY(content, read_next(file, std::min<std::uint64_t>(
                                   piece_bytes, bytes - (i * piece_bytes))));
    TRY(archive_.put(piece_name(key, i, bytes), previous, content));
    if (i + 1 < pieces_of_file(bytes))
      previous = content_hash(content);
  }
  return {};
}

result<void> user_files::download(const listed_file& x,
                                  const std::string& folder) const {
  const auto path = folder + '/' + x.key;
  ::unlink(path.c_str());
  std::string previous;
  for (std::uint64_t i = 0; i < pieces_of_file(x.sum.bytes); ++i) {
    const auto content
      = archive_.get_after(piece_name(x.key, i, x.sum.bytes), previous);
    if (!content) {
      ::unlink(path.c_str());
      return is_loss(content.error()) ? result<void>{} : content.error();
    }
    TRY(append_to_file(path, *content));
    if (i + 1 < pieces_of_file(x.sum.bytes))
      previous = content_hash(*content);
  }
  return {};
}

result<void> user_files::remove(const file_ids& these) const {
  if (these.empty())
    return {};
  std::vector<std::string> names;
  TRY(each_piece([&](const piece& x) {
    if (these.contains(x.id))
      names.emplace_back(x.name);
  }));
  // A file stops being complete before it loses its other pieces.
  std::ranges::sort(names);
  for (const auto& name : names)
    TRY(archive_.remove(name));
  return {};
}

void report_missing_files(std::size_t count) {
  if (count > 0)
    storage::log().warn(
      "[offsite-files-missing] the off-site copy lacks {} files, "
      "which were gone or corrupt before their upload. The next "
      "base brings those that are still in use",
      count);
}

result<void> each_file_of_base(archive& from,
                               const std::vector<const stored_object*>& pieces,
                               const listed_file_fun& each) {
  std::string text;
  for (const auto* x : pieces) {
    if (x->as<base_piece>()->file
        != static_cast<std::uint64_t>(base_file::file_list))
      continue;
    TRY(got, from.get(x->name));
    TRY(take_listed_files(text += got.content, each));
  }
  return {};
}

result<void> each_file_of_part(archive& from, const stored_object& part,
                               const listed_file_fun& each) {
  TRY(got, from.get(part.name));
  auto frames = as_bytes(got.content);
  if (part.as<log_part>()->from == 0) {
    frames = frames.subspan(
      std::min(frames.size(), backup_log::segment_magic.size()));
    backup_log::take_body(frames);
  }
  while (!frames.empty()) {
    TRY(batch, backup_log::decode_batch(backup_log::take_body(frames)));
    for (const auto& x : batch.files)
      TRY(each({x.key, {x.bytes, x.crc}}));
  }
  return {};
}

} // namespace jindou::storage::offsite
