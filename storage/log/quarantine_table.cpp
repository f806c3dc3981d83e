#include "storage/log/quarantine_table.hpp"

#include "messages/basics/try.hpp"

#include <utility>

namespace jindou::storage {

result<std::vector<quarantined_event>> quarantine_table::list(std::int64_t no) {
  std::vector<quarantined_event> res;
  statement rows{db_, "SELECT no, at, actor, event, reason, length(body) "
                      "FROM quarantine WHERE ?1 IN (0, no) ORDER BY no DESC"};
  rows.bind(no);
  TRY(rows.each([&] {
    quarantined_event x;
    x.no = rows.integer(0);
    x.at_ms = rows.integer(1);
    x.actor = rows.text(2);
    x.event = static_cast<event_type>(rows.integer(3));
    x.reason = rows.text(4);
    x.body_bytes = static_cast<std::uint64_t>(rows.integer(5));
    res.push_back(std::move(x));
  }));
  return res;
}

result<void> quarantine_table::drop(std::int64_t no) {
  TRY(tx, transaction::begin(db_));
  statement gone{db_, "DELETE FROM quarantine WHERE ?1 IN (0, no)"};
  TRY(db_.overwriting([&] { return gone.bind(no).run(); }));
  return tx.commit();
}

} // namespace jindou::storage
