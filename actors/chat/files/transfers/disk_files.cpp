#include "actors/chat/files/transfers/disk_files.hpp"

#include <algorithm>
#include <sys/statvfs.h>
#include <utility>

namespace jindou::actors::http {

disk_files::reservation::reservation(disk_files& of, std::uint64_t size)
    : of_(of), size_(size), unwritten_(size) {
  of_.running_ += size;
  of_.unwritten_ += size;
}

disk_files::reservation::~reservation() {
  of_.running_ -= size_;
  of_.unwritten_ -= unwritten_;
}

void disk_files::reservation::note_written(std::uint64_t bytes) {
  unwritten_ -= bytes;
  of_.unwritten_ -= bytes;
}

disk_files::disk_files(parts x) : given_(std::move(x)) {
  // nop
}

bool disk_files::admits(std::uint64_t size) {
  return note_result(size, fits(size));
}

bool disk_files::admits_reserved(std::uint64_t size) {
  auto disk = measure(size);
  if (disk && disk->space.spare_backups != 0 && disk->space.fits(size)) {
    given_.make_space(disk->space.wanted(size));
    disk = measure(size);
  }
  return note_result(
    size,
    !disk || (disk->space.fits_at_once(size) && disk->inodes.fits_a_file()));
}

void disk_files::check_space() {
  auto size = rejected_size_.load();
  const auto is_full = file_store_of(given_.config->files) == file_store::disk
                       && !fits(std::max<std::uint64_t>(size, 1));
  if (is_full || rejected_size_.compare_exchange_strong(size, 0))
    given_.status->is_full = is_full;
}

/// If the disk does not report its space, the upload finds the real error.
bool disk_files::fits(std::uint64_t size) const {
  const auto disk = measure(0);
  return !disk || (disk->space.fits(size) && disk->inodes.fits_a_file());
}

std::optional<disk_files::disk_state>
disk_files::measure(std::uint64_t reserved) const {
  // A write or a deletion between the reads then counts twice, and not never.
  const auto spare = given_.spare_backup_bytes();
  const auto unwritten = unwritten_ - reserved;
  struct statvfs disk{};
  if (::statvfs(given_.folder.c_str(), &disk) != 0)
    return std::nullopt;
  const file_space space{
    .free = disk.f_bavail * disk.f_frsize,
    .store_free_min = given_.config->storage.free_bytes_min,
    .running = running_ - reserved,
    .unwritten = unwritten,
    .has_backups = given_.status->backups_share_disk,
    .next_backup = given_.status->next_backup_bytes,
    .backup_free_min = given_.config->backup.free_bytes_min,
    .spare_backups = spare,
  };
  const inode_space inodes{
    .total = disk.f_files,
    .free = disk.f_favail,
    .backup_files = space.has_backups ? given_.status->files.load() : 0,
  };
  return disk_state{space, inodes};
}

bool disk_files::note_result(std::uint64_t size, bool has_space) {
  if (!has_space && (size <= usual_bytes_max || !fits(usual_bytes_max))) {
    rejected_size_ = std::min(size, usual_bytes_max);
    given_.status->is_full = true;
  }
  return has_space;
}

} // namespace jindou::actors::http
