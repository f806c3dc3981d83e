#include "storage/backup/log/history/history_reader.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/base/folders/file_folder.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage::backup_log {

namespace {

std::uint64_t bytes_of_segment(const history_folder& in, std::uint64_t number) {
  const auto size = size_of_file(in.segment_path(number));
  return size ? *size : 0;
}

} // namespace

history_reader::history_reader(history_folder folder, std::uint64_t first)
    : folder_(std::move(folder)), number_(first) {
  for (const auto number : folder_.segments()) {
    newest_ = number;
    bytes_in_all_ += number < first ? 0 : bytes_of_segment(folder_, number);
  }
}

result<std::optional<batch>> history_reader::next() {
  while (!ends_at_gap_) {
    if (!open_) {
      TRY(exists, open_segment());
      if (!exists)
        break;
    }
    auto res = open_->next();
    TRY(res);
    if (*res) {
      complete_ms_ = std::max(complete_ms_, (*res)->time_ms);
      ends_at_gap_ = (*res)->end == batch_end::gap;
      return res;
    }
    last_ = std::exchange(open_, nullptr)->last();
    bytes_read_ += bytes_of_segment(folder_, number_++);
  }
  return std::optional<batch>{};
}

/// A running node can finish a segment after this reader has reached its end.
/// So the reader ignores the segments that were begun after its construction.
result<bool> history_reader::open_segment() {
  if (number_ > newest_)
    return false;
  auto opened = segment_reader::open(folder_.segment_path(number_));
  if (!opened && opened.error().what != fault::not_found)
    return opened.error();
  if (!opened && number_ < newest_)
    return in_history("is missing or empty");
  if (!opened)
    return false;
  const auto& header = opened->header();
  if (header.history != folder_.id() || header.number != number_)
    return in_history("belongs to another place");
  if (!first_header_)
    first_header_ = header;
  else if (header.after != last_
           || header.data_uuid != first_header_->data_uuid)
    return in_history("does not continue the segment before it");
  open_ = std::make_unique<segment_reader>(*std::move(opened));
  return true;
}

error history_reader::in_history(const char* what) const {
  return {fault::corrupt, 0, 0, folder_.segment_path(number_) + ' ' + what};
}

} // namespace jindou::storage::backup_log
