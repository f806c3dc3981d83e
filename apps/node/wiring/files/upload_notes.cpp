#include "apps/node/wiring/files/upload_notes.hpp"

#include "apps/node/start/store_fault.hpp"
#include "messages/basics/try.hpp"

#include <spdlog/spdlog.h>

#include <utility>

namespace jindou::app {

namespace {

/// A journal has at most so many lines more than twice its uploads.
constexpr std::size_t spare_journal_lines = 10'000;

} // namespace

void warn_of_unnoted_uploads(const storage::error& why) {
  spdlog::warn("[uploads-not-noted] cannot note which uploads have arrived: "
               "{}. A file that was never uploaded can count as lost. Check "
               "the disk of the data directory.",
               words_of(why));
}

upload_notes::upload_notes(const std::string& data_dir)
    : path_(storage::awaited_uploads_path(data_dir)),
      all_(storage::read_awaited_uploads(path_)) {
  // nop
}

void upload_notes::await(std::string_view key, std::uint64_t bytes) {
  const std::lock_guard lock{mutex_};
  append(all_.add(key, bytes));
}

void upload_notes::forget(std::string_view key) {
  const std::lock_guard lock{mutex_};
  append(all_.remove(key));
}

std::uint64_t upload_notes::awaited_bytes() const {
  const std::lock_guard lock{mutex_};
  return all_.bytes();
}

void upload_notes::append(const std::string& line) {
  if (line.empty())
    return;
  const auto done = journal_ && ++appended_ < all_.size() + spare_journal_lines
                      ? journal_->write(as_bytes(line))
                      : rewrite();
  if (!done)
    journal_.reset();
  if (!std::exchange(has_failed_, !done) && !done)
    warn_of_unnoted_uploads(done.error());
}

storage::result<void> upload_notes::rewrite() {
  appended_ = 0;
  TRY(storage::write_awaited_uploads(path_, all_));
  TRY(file,
      storage::plain_file::open(path_, storage::plain_file::mode::append));
  journal_.emplace(std::move(file));
  return {};
}

} // namespace jindou::app
