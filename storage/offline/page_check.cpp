#include "storage/offline/page_check.hpp"

#include "messages/basics/try.hpp"
#include "storage/offline/offline_store.hpp"

namespace jindou::storage {

namespace {

/// Selects the sizes of the six largest tables and indexes. The size of `log`
/// is computed from the pages that the others do not use, which avoids scanning
/// it. The query counts pages because the byte counts of `dbstat` overflow at 2
/// GiB.
constexpr auto table_sizes_sql
  = "WITH other AS MATERIALIZED (SELECT name, (SELECT pageno FROM "
    "dbstat('main', 1) WHERE name = x.name) AS pages FROM (SELECT name FROM "
    "main.sqlite_master WHERE rootpage > 0 AND "
    "name NOT IN ('log', 'log_row', 'log_part') "
    "UNION SELECT 'sqlite_schema') x) "
    "SELECT name, pages * page_size FROM pragma_page_size, "
    "(SELECT * FROM other UNION ALL SELECT 'log', page_count - freelist_count "
    "- sum(pages) FROM other, pragma_page_count, pragma_freelist_count) "
    "ORDER BY pages DESC LIMIT 6";

void measure_tables(connection& db, page_census& to) {
  statement rows{db, table_sizes_sql};
  auto done = rows.each([&] {
    to.tables.emplace_back(rows.text(0),
                           static_cast<std::uint64_t>(rows.integer(1)));
  });
  if (!done)
    to.tables.clear();
}

} // namespace

result<page_census> check_pages(const std::string& dir) {
  TRY(db, open_unchanged(dir));
  page_census res;
  statement rows{db, "PRAGMA main.quick_check(20)"};
  auto done = rows.each([&] {
    if (rows.text(0) != "ok")
      res.damage.emplace_back(rows.text(0));
  });
  if (!done && done.error().what != fault::corrupt)
    return done.error();
  if (!done)
    res.damage.push_back(done.error().context);
  if (res.damage.empty())
    measure_tables(db, res);
  return res;
}

} // namespace jindou::storage
