#include "storage/backup/offsite/upload/log_uploader.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/offsite/stores/local_files.hpp"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

namespace jindou::storage::offsite {

namespace {

namespace local_log = backup_log;

/// A base is at most a day old, and names one of the latest segments.
constexpr std::size_t segment_ids_kept = 1'000;

void add_batch(const local_log::batch& x, log_part& to,
               std::vector<arrived_file>& files) {
  to.until_ms = x.time_ms;
  to.flags &= log_part::names_files;
  to.flags |= x.files.empty() ? 0 : log_part::names_files;
  to.flags |= x.end == local_log::batch_end::stop ? log_part::ends_at_stop : 0;
  to.flags |= x.end == local_log::batch_end::gap ? log_part::ends_at_gap : 0;
  for (const auto& file : x.files)
    files.push_back({file.key, to.segment, {{file.bytes, file.crc}}});
}

void add_files_of_segment(const local_log::history_folder& folder,
                          std::uint64_t number, std::vector<arrived_file>& to) {
  std::ignore = each_stored_key(
    folder.files_folder(number),
    [&](const std::string& key) {
      to.push_back({key, number});
      return result<void>{};
    },
    [](const error&) {});
}

} // namespace

std::optional<log_place> log_tip::place_before(std::uint64_t first) const {
  if (const auto i = ids.find(first); i != ids.end())
    return log_place{i->second, 0};
  return first == segment + 1 ? std::optional{end} : std::nullopt;
}

log_uploader::log_uploader(local_log::history_folder folder,
                           std::uint64_t chain, std::uint64_t first,
                           log_place after)
    : folder_(std::move(folder)), chain_(chain), tip_{first - 1, after} {
  next_.segment = tip_.segment;
}

std::optional<log_uploader>
log_uploader::resume(const archive& in, local_log::history_folder folder,
                     const offsite_span& span,
                     std::vector<arrived_file>& files) {
  const auto& last = span.segments.back();
  log_uploader res{std::move(folder), span.chain(), last.first().segment,
                   last.first().after};
  if (!res.open(last.first().segment))
    return std::nullopt;
  std::vector<arrived_file> found;
  while (res.next_.from < last.bytes) {
    if (!res.read_up_to(in, last.bytes, true) || !res.part_)
      return std::nullopt;
    std::ranges::move(res.pass_part(), std::back_inserter(found));
  }
  if (res.tip_.end != last.end())
    return std::nullopt;
  for (const auto& x : span.segments) {
    res.tip_.ids[x.first().segment] = x.first().segment_id;
    if (&x != &last)
      add_files_of_segment(res.folder_, x.first().segment, files);
  }
  std::ranges::move(found, std::back_inserter(files));
  return res;
}

result<std::vector<arrived_file>>
log_uploader::upload(archive& to, const run_id& run,
                     const log_progress& durable) {
  has_more_ = true;
  if (!part_)
    TRY(find_part(to, durable));
  std::vector<arrived_file> files;
  if (part_) {
    if (auto done = to.add(run, part_->name, hash_.hex(), part_->content);
        !done)
      return failure(fault::io, text_of(done.error()));
    files = pass_part();
    // A member that is cut off also writes batches.
    if (durable.bytes != UINT64_MAX)
      tip_.until_ms = std::min(tip_.until_ms, durable.complete_until_ms);
    if (std::pair{tip_.segment, tip_.end.offset}
        < std::pair{durable.segment, durable.bytes})
      return files;
  }
  has_more_ = false;
  if (durable.bytes != UINT64_MAX)
    tip_.until_ms = durable.complete_until_ms;
  return files;
}

log_progress log_uploader::end_of_history() const {
  const auto all = folder_.segments();
  // After a crash, the last file can lack its header.
  auto last = std::max(all.empty() ? 0 : all.back(), next_.segment);
  if (last > next_.segment
      && !local_log::segment_reader::open(folder_.segment_path(last)))
    --last;
  return {folder_.id(), last, UINT64_MAX};
}

result<void> log_uploader::open(std::uint64_t number) {
  const auto path = folder_.segment_path(number);
  TRY(bytes, plain_file::open(path, plain_file::mode::read));
  TRY(batches, local_log::segment_reader::open(path));
  const auto& header = batches.header();
  if (header.number != number || header.history != folder_.id()
      || (!last_indexes_.empty() && header.after != last_indexes_))
    return failure(fault::corrupt,
                   path + " does not continue the segment before it");
  next_ = {.chain = chain_,
           .segment = number,
           .after = tip_.end,
           .until_ms = next_.until_ms == 0 ? header.begun_ms : next_.until_ms};
  open_.emplace(open_segment{std::move(batches), std::move(bytes)});
  return {};
}

result<void> log_uploader::find_part(const archive& in,
                                     const log_progress& durable) {
  while (next_.segment <= durable.segment) {
    const auto is_complete = next_.segment < durable.segment;
    const auto limit = is_complete ? UINT64_MAX : durable.bytes;
    if (open_) {
      TRY(read_up_to(in, limit, is_complete));
      if (part_)
        return {};
    }
    if (!is_complete)
      break;
    open_.reset();
    TRY(open(next_.segment + 1));
  }
  // An open file would keep its text on the disk.
  if (open_ && !size_of_file(folder_.segment_path(next_.segment)))
    open_.reset();
  return {};
}

result<void> log_uploader::read_up_to(const archive& in, std::uint64_t limit,
                                      bool is_complete) {
  auto& batches = open_->batches;
  read_part res{next_, {}, {}};
  std::uint64_t first_batch_end = 0;
  while (batches.whole_bytes() < limit
         && batches.whole_bytes() - next_.from < piece_bytes) {
    const auto batch = batches.next();
    // A reader cannot go on after an error, so each one ends the chain.
    if (!batch)
      return failure(fault::corrupt, text_of(batch.error()));
    if (!*batch && limit != UINT64_MAX)
      return failure(fault::corrupt, folder_.segment_path(next_.segment)
                                       + " lacks bytes that were durable");
    if (!*batch)
      break;
    add_batch(**batch, res.name, res.files);
    if (first_batch_end == 0)
      first_batch_end = batches.whole_bytes();
  }
  res.name.to = batches.whole_bytes();
  // The next start can continue a segment that has only its header.
  if (res.name.to == next_.from || (first_batch_end == 0 && !is_complete))
    return {};
  return read_content(in, std::move(res),
                      first_batch_end == 0 ? batches.whole_bytes()
                                           : first_batch_end);
}

result<void> log_uploader::read_content(const archive& in, read_part x,
                                        std::uint64_t first_batch_end) {
  auto content = read_next(open_->bytes, x.name.to - x.name.from);
  if (!content || content->size() != x.name.to - x.name.from)
    return failure(fault::corrupt,
                   "cannot read " + folder_.segment_path(next_.segment));
  x.content = *std::move(content);
  // Two machines with one disk image can share a header, but no later batch.
  if (x.name.from == 0)
    x.name.segment_id = next_.segment_id = id_in(
      in.keyed_hash(std::string_view{x.content}.substr(0, first_batch_end)));
  last_indexes_ = open_->batches.last();
  part_ = std::move(x);
  return {};
}

/// Moves the tip past the part that waits, and returns its files.
std::vector<arrived_file> log_uploader::pass_part() {
  auto done = *std::exchange(part_, std::nullopt);
  if (done.name.from == 0)
    hash_ = {};
  hash_.add(done.content);
  next_.from = done.name.to;
  next_.until_ms = done.name.until_ms;
  tip_.segment = next_.segment;
  tip_.end = {next_.segment_id, done.name.to};
  tip_.until_ms = std::max(tip_.until_ms, done.name.until_ms);
  tip_.ids[next_.segment] = next_.segment_id;
  while (tip_.ids.size() > segment_ids_kept)
    tip_.ids.erase(tip_.ids.begin());
  return std::move(done.files);
}

} // namespace jindou::storage::offsite
