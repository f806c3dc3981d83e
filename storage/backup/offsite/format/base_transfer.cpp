#include "storage/backup/offsite/format/base_transfer.hpp"

#include "messages/basics/try.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/backup/base/folders/awaited_uploads.hpp"
#include "storage/backup/base/folders/file_folder.hpp"
#include "storage/backup/offsite/age/primitives.hpp"

#include <algorithm>
#include <fstream>

namespace jindou::storage::offsite {

namespace {

constexpr std::uint64_t base_file_count = 3;

} // namespace

std::string path_of(base_file x, const std::string& dir) {
  if (x == base_file::store)
    return copy_store_path(dir);
  return x == base_file::file_list ? copy_file_list_path(dir)
                                   : copy_awaited_uploads_path(dir);
}

void base_sums::add(base_file file, std::string_view content) {
  if (file == base_file::store) {
    store_bytes += content.size();
    store_crc = record::crc32c(as_bytes(content), store_crc);
  } else if (file == base_file::file_list) {
    list_crc = record::crc32c(as_bytes(content), list_crc);
  }
}

bool base_sums::matches(const copy_manifest& x) const {
  return store_bytes == x.bytes && store_crc == x.crc
         && list_crc == x.files.list_crc;
}

/// It opens the file for each piece. So a slow upload keeps no deleted backup
/// on the disk. A file that is missing has no piece.
result<std::string> base_upload::next_piece() const {
  const auto path = path_of(static_cast<base_file>(file_), dir_);
  const auto size = size_of_file(path);
  if (!size || *size <= offset_)
    return std::string{};
  std::string res(std::min<std::uint64_t>(piece_bytes, *size - offset_), '\0');
  std::ifstream in{path, std::ios::binary};
  if (!in.seekg(static_cast<std::streamoff>(offset_))
         .read(res.data(), std::ssize(res)))
    return failure(fault::corrupt, "cannot read " + path);
  return res;
}

result<void> base_upload::run(archive& to, const run_id& by,
                              const step_fun& step) {
  while (file_ < base_file_count) {
    TRY(content, next_piece());
    if (content.empty()) {
      ++file_;
      offset_ = 0;
      continue;
    }
    TRY(to.add(by, base_piece{head_.base, head_.pieces, file_}, previous_,
               content));
    ++head_.pieces;
    offset_ += content.size();
    previous_ = content_hash(content);
    sums_.add(static_cast<base_file>(file_), content);
    TRY(step());
  }
  if (!sums_.matches(manifest_))
    return failure(fault::corrupt,
                   "the backup " + dir_
                     + " is corrupt, or was deleted during its upload");
  return to.add(by, head_, previous_, render(manifest_));
}

result<copy_manifest> base_download::run(archive& from, const stored_base& base,
                                         const piece_fun& each,
                                         const step_fun& step) {
  while (pieces_ < base.pieces.size()) {
    const auto& piece = *base.pieces[pieces_];
    TRY(content, from.get_after(piece.name, previous_));
    const auto file = static_cast<base_file>(piece.as<base_piece>()->file);
    TRY(each(file, content));
    previous_ = content_hash(content);
    sums_.add(file, content);
    ++pieces_;
    if (step)
      TRY(step());
  }
  TRY(text, from.get_after(base.object->name, previous_));
  auto res = parse_manifest(text);
  if (res && !sums_.matches(*res))
    return failure(fault::corrupt,
                   "the base " + base.object->name + " has a wrong checksum");
  return res;
}

} // namespace jindou::storage::offsite
