#include "storage/start/start_damage.hpp"

#include "messages/record.hpp"
#include "storage/log/row_writer.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/state/block.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// Whole, and of the replica that its rep says.
bool is_record(byte_span bytes, const std::vector<replica_start>& all) {
  auto h = record::read(bytes);
  return h && std::ranges::any_of(all, [&](auto& x) {
           return x.row.rep == h->rep && x.row.group == h->group;
         });
}

bool is_block(byte_span bytes) {
  auto block = position_block::decode(bytes);
  return block && block->full();
}

result<bool> is_whole(connection& db, const damaged_row& x,
                      const std::vector<replica_start>& all) {
  auto log = x.in == table::log;
  statement row{db, log ? "SELECT rec FROM log WHERE pos = ?"
                        : "SELECT b FROM ix WHERE k = ?"};
  auto there = row.bind(x.key).step();
  if (!there || !*there)
    return there;
  return log ? is_record(row.blob(0), all) : is_block(row.blob(0));
}

} // namespace

result<void> drop_whole_rows(connection& db, start_report& report) {
  std::vector<damaged_row> left;
  row_writer writer{db};
  for (auto& x : report.damaged) {
    auto whole = is_whole(db, x, report.replicas);
    if (!whole)
      return whole.error();
    if (!*whole)
      left.push_back(std::move(x));
    else if (auto done = writer.drop({table::store_meta, {name_of(x)}}); !done)
      return done;
  }
  report.damaged = std::move(left);
  return {};
}

} // namespace jindou::storage
