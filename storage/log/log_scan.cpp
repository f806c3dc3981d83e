#include "storage/log/log_scan.hpp"

#include "messages/basics/try.hpp"

namespace jindou::storage {

result<position> last_log_position(connection& db) {
  TRY(res, db.number("SELECT coalesce(max(pos), 0) FROM log"));
  return static_cast<position>(res);
}

result<position> scan_log_rows(connection& db, position first, position last,
                               const log_visitor& visit) {
  statement rows{
    db, "SELECT pos, rec FROM log WHERE pos BETWEEN ? AND ? ORDER BY pos"};
  rows.bind(first, last);
  while (first <= last) {
    auto more = rows.step();
    if (!more && !is_malformed_page(more.error()))
      return more.error();
    if (more && !*more)
      break;
    auto pos = more ? static_cast<position>(rows.integer(0)) : first;
    first = pos + 1;
    if (!visit(pos, more ? rows.blob(1) : byte_span{}))
      return first;
    // The end of a corrupt page is unknown, so each later position is tried.
    if (!more)
      rows.bind(first, last);
  }
  return last + 1;
}

} // namespace jindou::storage
