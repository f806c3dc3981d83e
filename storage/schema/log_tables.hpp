#pragma once

#include "storage/sqlite/sqlite.hpp"
#include "storage/sqlite/sqlite_schema.hpp"

#include <cstddef>
#include <string>
#include <string_view>

// SQLite splits only rows that are larger than a page. So a record of just over
// half a page would take a whole one. From format 17 on, the first 1,000 bytes
// of such a record are in the table `log_part`, where two of them fill a page.
// Its row in `log_row` has the byte 0xff, with which no record begins, and then
// the other bytes. The view `log` reads and writes whole records.

namespace jindou::storage::schema {

/// Turns the table `log` into that view. It moves no row.
///
/// `length` comes before the comparison, because it reads no overflow page. A
/// deletion does not look at the first byte, which can be corrupt.
constexpr std::string_view log_view_sql = R"(
ALTER TABLE log RENAME TO log_row;
CREATE TABLE log_part(pos INTEGER PRIMARY KEY, b BLOB NOT NULL) STRICT;
CREATE VIEW log(pos, rec) AS SELECT pos, CASE
  WHEN length(rec) <= 1001 AND rec >= x'ff'
  THEN CAST((SELECT b FROM log_part WHERE log_part.pos = log_row.pos)
            || substr(rec, 2) AS BLOB)
  ELSE rec END FROM log_row;
CREATE TRIGGER log_insert INSTEAD OF INSERT ON log BEGIN
  INSERT INTO log_row VALUES(new.pos, CASE
    WHEN length(new.rec) BETWEEN 1001 AND 2000
    THEN CAST(x'ff' || substr(new.rec, 1001) AS BLOB)
    ELSE new.rec END);
  INSERT INTO log_part SELECT new.pos, substr(new.rec, 1, 1000)
    WHERE length(new.rec) BETWEEN 1001 AND 2000;
END;
CREATE TRIGGER log_update INSTEAD OF UPDATE ON log BEGIN
  DELETE FROM log_row WHERE pos = old.pos;
  INSERT INTO log VALUES(new.pos, new.rec);
END;
CREATE TRIGGER log_delete INSTEAD OF DELETE ON log BEGIN
  DELETE FROM log_row WHERE pos = old.pos;
END;
CREATE TRIGGER log_row_delete AFTER DELETE ON log_row BEGIN
  DELETE FROM log_part WHERE pos = old.pos;
END;
)";

/// True if the view splits a record of this size.
constexpr bool is_split_by_log_view(std::size_t record_bytes) {
  return record_bytes > 1'000 && record_bytes <= 2'000;
}

/// Returns the name of the table behind `log`. Deleting rows or inserting whole
/// records there takes far less time than in the view. The name is `log` before
/// format 17.
inline std::string log_row_table(connection& db) {
  return knows_table(db, "log_row") ? "log_row" : "log";
}

} // namespace jindou::storage::schema
