#include "storage/backup/log/history/history_writer.hpp"

#include "messages/basics/try.hpp"
#include "messages/system/crypto.hpp"
#include "storage/backup/log/segment_reader.hpp"
#include "storage/start/store_start.hpp"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <unistd.h>
#include <utility>

namespace jindou::storage::backup_log {

history_writer::history_writer(history_folder folder, history_lock lock)
    : folder_(std::move(folder)), lock_(std::move(lock)) {
  // nop
}

result<history_writer> history_writer::begin(const std::string& log_folder,
                                             segment_header first) {
  const history_folder folder{log_folder, random_hex(8)};
  // Each call makes only its last folder private.
  const auto backup_dir = std::filesystem::path{log_folder}.parent_path();
  for (const auto& x : {backup_dir.string(), log_folder, folder.path()})
    TRY(make_folder(x));
  TRY(lock, history_lock::take(folder.path()));
  history_writer res{folder, std::move(lock)};
  first.history = folder.id();
  first.number = 1;
  const auto done = res.create_segment(std::move(first));
  if (done)
    return res;
  ::rmdir(folder.path().c_str());
  return done.error();
}

result<history_writer> history_writer::resume(history_folder folder,
                                              const std::string& data_uuid) {
  TRY(lock, history_lock::take(folder.path()));
  history_writer res{std::move(folder), std::move(lock)};
  TRY(res.read_last_segment());
  if (res.header_.data_uuid != data_uuid)
    return error{fault::foreign, 0, 0, "the store was restored or replaced"};
  if (res.end_ == batch_end::gap)
    return error{fault::foreign, 0, 0, "it has ended at a gap"};
  if (::truncate(res.path().c_str(), static_cast<off_t>(res.bytes_)) != 0)
    return system_error(errno, "truncate " + res.path());
  TRY(file, plain_file::open(res.path(), plain_file::mode::append));
  res.file_.emplace(std::move(file));
  // A killed process can leave frames that are only in the page cache.
  TRY(res.file_->sync());
  return res;
}

result<void> history_writer::read_last_segment() {
  const auto all = folder_.segments();
  if (all.empty())
    return error{fault::not_found, 0, 0, folder_.path() + " has no segment"};
  auto reader = segment_reader::open(folder_.segment_path(all.back()));
  if (!reader && reader.error().what == fault::not_found
      && ::unlink(folder_.segment_path(all.back()).c_str()) == 0)
    return read_last_segment(); // A crash has interrupted its creation.
  TRY(reader);
  header_ = reader->header();
  if (header_.number != all.back() || header_.history != folder_.id())
    return error{fault::corrupt, 0, 0, "its last segment has a wrong name"};
  last_ms_ = header_.begun_ms;
  tally_ = header_.tally;
  for (;;) {
    TRY(x, reader->next());
    if (!x)
      break;
    last_ms_ = x->time_ms;
    end_ = x->end;
    tally_ = x->tally;
  }
  last_ = reader->last();
  bytes_ = reader->whole_bytes();
  return {};
}

bool history_writer::is_in_place() const {
  std::error_code code;
  return std::filesystem::file_size(path(), code) == bytes_;
}

result<void> history_writer::next_segment(std::uint64_t now_ms) {
  if (!end_)
    return {};
  return create_segment({header_.history, header_.number + 1, header_.data_uuid,
                         std::max(now_ms, last_ms_), last_, tally_,
                         header_.descent});
}

result<void> history_writer::create_segment(segment_header x) {
  const auto name = folder_.segment_path(x.number);
  TRY(file, plain_file::open(name, plain_file::mode::create));
  auto start = frame_of(x);
  const auto magic = as_bytes(segment_magic);
  start.insert(start.begin(), magic.begin(), magic.end());
  auto done = file.write(start);
  if (done)
    done = file.sync();
  if (done)
    done = sync_folder(folder_.path());
  if (!done) {
    ::unlink(name.c_str());
    return done;
  }
  file_.emplace(std::move(file));
  header_ = std::move(x);
  bytes_ = start.size();
  last_ = header_.after;
  last_ms_ = header_.begun_ms;
  tally_ = header_.tally;
  end_.reset();
  return {};
}

result<void> history_writer::append(std::span<const batch> all) {
  const auto durable = bytes_;
  auto done = write_frames(all);
  if (done)
    done = file_->sync();
  if (!done) {
    // After a failed sync, the page cache can show bytes that the disk lacks.
    std::error_code ignored;
    std::filesystem::resize_file(path(), durable, ignored);
  }
  return done;
}

result<void> history_writer::write_frames(std::span<const batch> all) {
  for (const auto& x : all) {
    TRY(advance(last_, x));
    const auto frame = frame_of(x);
    TRY(file_->write(frame));
    bytes_ += frame.size();
    last_ms_ = x.time_ms;
    end_ = x.end;
    tally_ = x.tally;
  }
  return {};
}

std::string history_writer::path() const {
  return folder_.segment_path(header_.number);
}

} // namespace jindou::storage::backup_log
