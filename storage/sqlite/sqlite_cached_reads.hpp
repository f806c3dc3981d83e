#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <span>
#include <sys/types.h>
#include <vector>

struct sqlite3_stmt;

namespace jindou::storage {

/// A page that SQLite wants to read.
struct file_range {
  int descriptor = -1;
  off_t offset = 0;
  std::size_t size = 0;

  bool operator==(const file_range&) const = default;
};

/// Reads like `pread`, but fails with `EAGAIN` if it had to wait for the disk.
using cached_read = std::function<ssize_t(const file_range&, void*)>;

/// The `cached_read` of Linux. It waits on file systems that cannot tell, such
/// as ZFS and NFS.
ssize_t read_without_waiting(const file_range& x, void* to);

/// Waits until the page cache of the system has all of these pages. The disk
/// gets all requests at once. Returns false if a read has failed.
bool load_into_page_cache(std::span<const file_range> all);

/// While this object lives, the statements of its thread read only from the
/// page cache of the system. A statement that would wait for the disk fails,
/// and the object lists the page. See ADR 18.
class cached_reads {
public:
  /// With this many missing pages, all further statements fail at once.
  static constexpr std::size_t missing_max = 256;

  explicit cached_reads(const cached_read& read);
  cached_reads(const cached_reads&) = delete;
  cached_reads& operator=(const cached_reads&) = delete;
  ~cached_reads();

  /// Lets statements wait for the disk again, while it lives.
  class suspension {
  public:
    suspension();
    suspension(const suspension&) = delete;
    suspension& operator=(const suspension&) = delete;
    ~suspension();

  private:
    cached_reads* suspended_;
  };

  /// True if a statement of this thread has failed for a missing page. Each
  /// later result and error may be a consequence of that, and means nothing.
  static bool has_missed();

  /// Like `sqlite3_step`. Returns no value if a page is missing.
  static std::optional<int> step(sqlite3_stmt* x);

  /// Makes SQLite read through this class. Call it before any connection opens.
  static bool install();

  std::vector<file_range>& missing() {
    return missing_;
  }

  /// The calls of `step` so far, which measure the work of a query.
  std::size_t steps() const {
    return steps_;
  }

private:
  static ssize_t read_for_sqlite(int descriptor, void* to, std::size_t size,
                                 off_t offset);

  const cached_read& read_;
  std::vector<file_range> missing_;
  std::size_t steps_ = 0;
  /// A statement that fails while it is prepared stays unusable, so only the
  /// reads of a step are checked.
  bool stepping_ = false;
  bool step_missed_ = false;
};

} // namespace jindou::storage
