#include "messages/basics/try.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/state/rules/apply_tables.hpp"

#include <algorithm>

// Applies the daily limits for the files of a user.

namespace jindou::storage {

result<void> table_rules::on(const command::upload_charge& x) {
  constexpr std::uint64_t ms_per_day = 86'400'000;
  TRY(found, state_.rows().find<keyed::upload_row>(x.uid));
  // `log_time` would stay on one day for long after a clock was set too far.
  keyed::upload_row row{x.uid, head_.time / ms_per_day};
  if (found && found->day == row.day)
    row = *found;
  row.bytes += x.bytes;
  ++row.uploads;
  if (row.bytes < x.bytes || (x.bytes_max != 0 && row.bytes > x.bytes_max)
      || (x.uploads_max != 0 && row.uploads > x.uploads_max))
    return refuse(errc::too_large);
  return on(keyed::put_row(row));
}

result<void> table_rules::on(const command::upload_refund& x) {
  TRY(found, state_.rows().find<keyed::upload_row>(x.uid));
  if (!found || found->day != x.day)
    return {};
  auto row = *found;
  row.bytes -= std::min(row.bytes, x.bytes);
  return on(keyed::put_row(row));
}

} // namespace jindou::storage
