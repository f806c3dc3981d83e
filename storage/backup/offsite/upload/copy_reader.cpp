#include "storage/backup/offsite/upload/copy_reader.hpp"

#include "messages/basics/try.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/backup/offsite/format/user_files.hpp"
#include "storage/backup/offsite/plan/maintenance_plan.hpp"

#include <algorithm>
#include <bit>
#include <cerrno>

namespace jindou::storage::offsite {

namespace {

/// A copy of up to 256 MiB or 2,048 objects is read each day.
constexpr std::uint64_t daily_reading_cost = 256 << 20;
constexpr std::uint64_t reading_cost_of_request = 128 << 10;

/// A base is kept for about 14 days. Providers bill downloads, and the free
/// amount of some is the stored size in each month.
constexpr std::uint64_t history_reading_days_max = 8;
constexpr std::uint64_t file_reading_days_max = 32;

object_refs objects_to_restore(const offsite_span& span) {
  object_refs res;
  for (const auto& x : span.bases) {
    res.push_back(x.object);
    res.insert(res.end(), x.pieces.begin(), x.pieces.end());
  }
  for (const auto& x : span.segments)
    res.insert(res.end(), x.parts.begin(), x.parts.end());
  return res;
}

} // namespace

void reading_plan::add(std::uint64_t bytes) {
  cost_ += std::max(bytes, reading_cost_of_request);
}

std::uint64_t reading_plan::days() const {
  return std::bit_ceil(
    std::min((cost_ + daily_reading_cost - 1) / daily_reading_cost, days_max_));
}

bool reading_plan::reads(std::string_view name, std::uint64_t day) const {
  return record::crc32c(as_bytes(name)) % days() == day % days();
}

result<std::string> copy_reader::run(archive& in, const offsite_span& span,
                                     const std::string& settings,
                                     const step_fun& step) {
  for (;;) {
    const auto has_ended = left_.empty() && planned_ >= shares_;
    if (const auto today = in.now_ms() / day_ms;
        !day_ || (has_ended && !reads_all_ && today != day_)) {
      day_ = today;
      planned_ = 0;
      left_.clear();
    } else if (has_ended) {
      reads_all_ = false;
      return std::string{};
    }
    TRY(left_.empty() ? plan(in, span, settings) : step());
    if (auto damaged = read_next(in); !damaged || !damaged->empty())
      return damaged;
  }
}

/// Returns the name of the next object if it is damaged, or an empty text.
result<std::string> copy_reader::read_next(archive& in) {
  if (left_.empty())
    return std::string{};
  // The listings notice an object that is missing.
  const auto got = in.get(left_.back());
  // A bad sector of a folder's disk is damage too.
  const auto is_damaged
    = !got
      && (got.error().what == fault::corrupt || got.error().os_errno == EIO);
  if (!got && !is_damaged && got.error().what != fault::not_found)
    return got.error();
  auto name = std::move(left_.back());
  left_.pop_back();
  return is_damaged ? std::move(name) : std::string{};
}

/// It lists the files twice, so that it holds only the names of one share.
result<void> copy_reader::plan(archive& in, const offsite_span& span,
                               const std::string& settings) {
  reading_plan of_history{history_reading_days_max};
  reading_plan of_files{file_reading_days_max};
  const auto history = objects_to_restore(span);
  const user_files files{in, span.data_uuid()};
  std::vector<std::string> names;
  const auto offer = [&](const reading_plan& by, std::string_view name) {
    if (planned_ < by.days() && by.reads(name, *day_ + planned_))
      names.emplace_back(name);
  };
  TRY(files.each_piece([&](const auto& x) { of_files.add(x.bytes); }));
  TRY(files.each_piece([&](const user_files::piece& x) {
    if (!x.is_draft)
      offer(of_files, x.name);
  }));
  for (const auto* x : history)
    of_history.add(x->bytes);
  for (const auto* x : history)
    offer(of_history, x->name);
  if (planned_ == 0 && !settings.empty())
    names.push_back(settings);
  left_ = std::move(names);
  shares_ = reads_all_ ? std::max(of_history.days(), of_files.days()) : 1;
  ++planned_;
  return {};
}

} // namespace jindou::storage::offsite
