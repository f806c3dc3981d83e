#include "storage/chat/conversations/announcements.hpp"

#include "messages/basics/try.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

result<keyed::alert_row> announcements::row_of(const std::string& uid) {
  TRY(found, rows_.find<keyed::alert_row>(of_.row.key, uid));
  return found.value_or(keyed::alert_row{of_.row.key, uid});
}

result<void> announcements::add(const std::string& uid,
                                keyed::announced_by cause) {
  if (of_.head.last_seq == 0)
    return {};
  TRY(row, row_of(uid));
  if (cause != keyed::announced_by::switch_on)
    row.earlier = {};
  row.cause = cause;
  row.last_seq = of_.head.last_seq;
  row.announced_ms = head_.time;
  rows_.put(row);
  rows_.put(keyed::announcement_row{head_.index, std::move(row)});
  return std::exchange(has_dropped_, true) ? result<void>{} : drop_oldest();
}

result<void> announcements::end_period(const std::string& uid) {
  if (of_.head.last_seq == 0)
    return {};
  TRY(row, row_of(uid));
  const keyed::alerted_period now{
    of_.head.last_seq, std::min(row.announced_ms, head_.time), head_.time};
  const auto& old = row.earlier;
  if (now.last_seq == old.last_seq
      && now.until_ms - now.from_ms <= old.until_ms - old.from_ms)
    return {};
  row.earlier = now;
  rows_.put(row);
  return {};
}

/// Each entry deletes the old rows of two others, so the table cannot grow.
result<void> announcements::drop_oldest() {
  using keyed::announcement_row;
  for (int n = 0; n < 2; ++n) {
    TRY(first, rows_.list(rows_with<announcement_row>(), 1));
    if (first.empty()
        || first.front().what.announced_ms + announcement_row::kept_ms
             > head_.time)
      break;
    rows_.drop<announcement_row>(first.front().position);
  }
  return {};
}

} // namespace jindou::storage
