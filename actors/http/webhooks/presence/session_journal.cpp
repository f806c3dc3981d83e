#include "actors/http/webhooks/presence/session_journal.hpp"

#include "actors/basics/log.hpp"
#include "actors/http/webhooks/presence/session_records.hpp"
#include "messages/system/files.hpp"

#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

/// Opens a file, calls `use` with its descriptor and closes it. Returns false
/// and keeps `errno` if a step fails.
template <class F>
bool with_file(const std::string& path, int flags, const F& use) {
  auto fd = ::open(path.c_str(), flags | O_CLOEXEC, 0600);
  if (fd < 0)
    return false;
  auto ok = use(fd);
  auto code = errno;
  ::close(fd);
  errno = code;
  return ok;
}

bool read_to_end(int fd, byte_vector& out) {
  byte_vector block(64 << 10);
  for (;;) {
    auto n = ::read(fd, block.data(), block.size());
    if (n <= 0)
      return n == 0;
    out.insert(out.end(), block.begin(), block.begin() + n);
  }
}

bool write_at(int fd, std::size_t offset, byte_span bytes) {
  while (!bytes.empty()) {
    auto n
      = ::pwrite(fd, bytes.data(), bytes.size(), static_cast<off_t>(offset));
    if (n <= 0)
      return false;
    offset += static_cast<std::size_t>(n);
    bytes = bytes.subspan(static_cast<std::size_t>(n));
  }
  return true;
}

byte_vector records_of_logins(const std::vector<online_session>& all) {
  byte_vector res;
  for (const auto& x : all)
    append_session_record(res, change_of(x, true));
  return res;
}

} // namespace

std::vector<online_session>
session_journal::compact(std::int64_t now_ms,
                         const std::vector<online_session>& open) {
  if (path_.empty())
    return open;
  // They come first, because the file can end with a torn record.
  auto old = records_of_logins(open);
  auto read
    = with_file(path_, O_RDONLY, [&](int fd) { return read_to_end(fd, old); })
      || errno == ENOENT;
  auto res = open_sessions_in(old);
  const auto fresh = records_of_logins(res);
  const auto done
    = read ? replace_file(path_, as_text(fresh)) : last_file_error();
  // After a failure, the file has the old or the new records.
  std::error_code unknown;
  const auto size = std::filesystem::file_size(path_, unknown);
  size_ = compacted_size_ = unknown ? 0 : size;
  if (!done)
    warn(now_ms, done.error());
  return res;
}

void session_journal::add(const online_change& x) {
  if (path_.empty())
    return;
  append_session_record(pending_, x);
  has_unsynced_login_ = has_unsynced_login_ || x.online;
}

/// After a failed write, the next one overwrites the incomplete record.
void session_journal::flush(bool durable, std::int64_t now_ms) {
  auto sync = durable && std::exchange(has_unsynced_login_, false);
  if (pending_.empty() && !sync)
    return;
  auto bytes = std::exchange(pending_, {});
  auto append = [&](int fd) {
    return write_at(fd, size_, bytes) && (!sync || fdatasync(fd) == 0);
  };
  if (!with_file(path_, O_WRONLY | O_CREAT, append))
    return warn(now_ms, last_file_error());
  size_ += bytes.size();
  if (size_ > 2 * compacted_size_ + slack_bytes)
    compact(now_ms);
}

void session_journal::warn(std::int64_t now_ms, std::error_code why) {
  if (warnings_.admit(now_ms))
    log().warn("[sessions-not-saved] cannot update {}: {}. After a crash, "
               "the webhooks may not report all logouts.",
               path_, why.message());
}

} // namespace jindou::actors::webhooks
