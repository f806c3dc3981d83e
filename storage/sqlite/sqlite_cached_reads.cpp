#include "storage/sqlite/sqlite_cached_reads.hpp"

#include "messages/basics/assert.hpp"
#include "messages/scheduling/run_progress.hpp"

#include <sqlite3.h>

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <sys/uio.h>
#include <unistd.h>
#include <utility>

namespace jindou::storage {

namespace {

/// SQLite passes no context to the function with which it reads.
thread_local cached_reads* reads_of_thread = nullptr;

/// A scan finds one missing page in each attempt. Loading small pages together
/// saves most of these attempts, because a table's pages often follow each
/// other.
file_range with_neighbours(const file_range& page) {
  constexpr std::size_t loaded_bytes_min = 8'192;
  const auto before = static_cast<std::size_t>(page.offset) % loaded_bytes_min;
  if (page.size >= loaded_bytes_min)
    return page;
  return {page.descriptor, page.offset - static_cast<off_t>(before),
          std::max(loaded_bytes_min, before + page.size)};
}

} // namespace

ssize_t read_without_waiting(const file_range& x, void* to) {
  const iovec part{to, x.size};
  const auto res = ::preadv2(x.descriptor, &part, 1, x.offset, RWF_NOWAIT);
  if (res > 0 || (res < 0 && errno == EAGAIN))
    return res;
  // Linux 5.9 and 5.10 can return 0 before the end of the file, and SQLite
  // would take that for a page of zeros.
  return ::pread64(x.descriptor, to, x.size, x.offset);
}

bool load_into_page_cache(std::span<const file_range> all) {
  for (const auto& x : all)
    ::posix_fadvise(x.descriptor, x.offset, static_cast<off_t>(x.size),
                    POSIX_FADV_WILLNEED);
  std::vector<char> page;
  return std::ranges::all_of(all, [&page](const file_range& x) {
    page.resize(x.size);
    return ::pread64(x.descriptor, page.data(), x.size, x.offset) >= 0;
  });
}

cached_reads::cached_reads(const cached_read& read) : read_(read) {
  JINDOU_ASSERT(reads_of_thread == nullptr);
  reads_of_thread = this;
}

cached_reads::~cached_reads() {
  reads_of_thread = nullptr;
}

cached_reads::suspension::suspension()
    : suspended_(std::exchange(reads_of_thread, nullptr)) {
  // nop
}

cached_reads::suspension::~suspension() {
  reads_of_thread = suspended_;
}

bool cached_reads::has_missed() {
  return reads_of_thread != nullptr && !reads_of_thread->missing_.empty();
}

std::optional<int> cached_reads::step(sqlite3_stmt* x) {
  auto* self = reads_of_thread;
  if (self == nullptr)
    return sqlite3_step(x);
  if (self->missing_.size() >= missing_max)
    return std::nullopt;
  ++self->steps_;
  self->stepping_ = true;
  const auto code = sqlite3_step(x);
  self->stepping_ = false;
  if (std::exchange(self->step_missed_, false))
    return std::nullopt;
  return code;
}

ssize_t cached_reads::read_for_sqlite(int descriptor, void* to,
                                      std::size_t size, off_t offset) {
  scheduling::note_progress(); // A long load on a slow disk is no hang.
  auto* self = reads_of_thread;
  if (self == nullptr || !self->stepping_)
    return ::pread64(descriptor, to, size, offset);
  const file_range page{descriptor, offset, size};
  const auto res = self->read_(page, to);
  if (res >= 0 || errno != EAGAIN)
    return res;
  self->step_missed_ = true;
  if (const auto wanted = with_neighbours(page);
      std::ranges::find(self->missing_, wanted) == self->missing_.end())
    self->missing_.push_back(wanted);
  errno = EAGAIN;
  return res;
}

/// A build of SQLite uses one of the two names.
bool cached_reads::install() {
  static_assert(sizeof(off_t) == sizeof(off64_t));
  auto* unix_files = sqlite3_vfs_find("unix");
  const auto replace = [unix_files](const char* name) {
    return unix_files->xGetSystemCall(unix_files, name) == nullptr
           || unix_files->xSetSystemCall(
                unix_files, name,
                reinterpret_cast<sqlite3_syscall_ptr>(&read_for_sqlite))
                == SQLITE_OK;
  };
  return unix_files != nullptr && replace("pread") && replace("pread64");
}

} // namespace jindou::storage
