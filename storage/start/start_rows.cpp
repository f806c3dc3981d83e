#include "storage/start/start_rows.hpp"

#include "messages/raft/target_level.hpp"
#include "storage/schema/columns.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/start/first_rows.hpp"
#include "storage/start/start_check.hpp"

#include <algorithm>
#include <set>

namespace jindou::storage {

namespace {

constexpr group_id no_group = 0xffff'ffff;

/// Earlier versions set a replica aside for a single message and noted no
/// reason: such a one is looked at like those that are healthy.
void look_again(replica_start& x, std::string_view why) {
  if (!why.empty()) {
    x.quarantine_reason = "set aside by an earlier start: ";
    x.quarantine_reason += why;
  } else if (x.quarantine_reason.empty()) {
    x.row.state = replica_state::active;
    x.looked_at_again = true;
  }
}

/// Behind its columns stands why it was set aside. One whose state is damaged
/// stays active, to be set aside like others.
replica_start replica_of(const statement& row) {
  replica_start res;
  res.row.group = no_group;
  auto wrong = read_row(row, res.row);
  if (!wrong.number.empty())
    res.quarantine_reason = "replica row: " + wrong.number;
  else if (wrong.blob)
    res.quarantine_reason = "members in the replica row damaged";
  auto behind = schema::shape_of(table::replica).columns.size();
  if (res.row.state == replica_state::quarantined)
    look_again(res, row.text(static_cast<int>(behind)));
  return res;
}

void read_cut(const statement& row, replica_start& out) {
  auto wrong = read_row(row, out.cut);
  if (wrong.blob)
    out.quarantine_reason = "cut row damaged";
  else if (!wrong.number.empty())
    out.quarantine_reason = "cut row: " + wrong.number;
  else
    out.quarantine_reason = contradiction_in(out);
}

bool as_made(const replica_row& x) {
  return x.group != no_group && x.group + 1 == x.rep;
}

/// Whose key is damaged and hits another row has none: nothing of the other one
/// is his.
void tell_keys_apart(std::vector<replica_start>& all) {
  std::multiset<rep_t> taken;
  for (auto& x : all)
    taken.insert(x.row.rep);
  for (auto& x : all) {
    if (as_made(x.row) || x.row.rep == 0 || taken.count(x.row.rep) == 1)
      continue;
    x.quarantine_reason = "replica row: rep is " + std::to_string(x.row.rep);
    x.row.rep = 0;
  }
}

/// Groups have numbers without a gap, which say where each key lies: one beyond
/// would misplace them all. Whose number is damaged stands for one that is
/// missing; it is damaged too if another row has it.
void number_groups(std::vector<replica_start>& all) {
  std::multiset<group_id> found;
  for (auto& x : all)
    found.insert(x.row.group);
  std::set<group_id> taken;
  std::vector<replica_start*> wrong;
  for (auto& x : all) {
    auto unique = x.row.group < all.size() && found.count(x.row.group) == 1;
    if (as_made(x.row) || unique)
      taken.insert(x.row.group);
    else
      wrong.push_back(&x);
  }
  group_id missing = 0;
  for (auto x : wrong) {
    if (x->quarantine_reason.empty())
      x->quarantine_reason
        = "replica row: grp is " + std::to_string(x->row.group);
    while (taken.contains(missing))
      ++missing;
    x->row.group = missing++;
    x->misnumbered = true;
  }
  std::ranges::stable_sort(all, {}, [](auto& x) { return x.row.group; });
}

} // namespace

result<void> read_identity(connection& db, start_report& report) {
  statement rows{db, "SELECT name, value FROM store_meta"};
  return rows.each([&] {
    auto name = rows.text(0);
    auto bits = static_cast<std::uint64_t>(rows.integer(1));
    if (name == "data_uuid")
      report.data_uuid = rows.text(1);
    else if (name == "founder_uuid")
      report.founder_uuid = rows.text(1);
    else if (name == "origin_uuid")
      report.origin_uuid = rows.text(1);
    else if (name == "cluster_id")
      report.cluster_id = rows.text(1);
    else if (name == "node_id")
      report.node_id = static_cast<node_id>(rows.integer(1));
    else if (name == "boot_id")
      report.boot_id = bits;
    else if (name == "clean_pos")
      report.clean_pos = bits;
    else if (name == "unnoted_to")
      report.unnoted_to = bits;
    else if (name == "restored_at")
      report.restored_at = bits;
    else if (auto x = damaged_row_of(name, rows.text(1)))
      report.damaged.push_back(*std::move(x));
  });
}

result<void> read_replicas(connection& db, start_report& report) {
  statement rows{db, "SELECT " + schema::column_names(table::replica)
                       + ", (SELECT value FROM store_meta WHERE name = "
                         "'aside ' || rep) FROM replica ORDER BY grp, rep"};
  auto done = rows.each([&] { report.replicas.push_back(replica_of(rows)); });
  if (!done)
    return done;
  tell_keys_apart(report.replicas);
  number_groups(report.replicas);
  return {};
}

result<void> read_cuts(connection& db, start_report& report) {
  statement row{db, "SELECT " + schema::column_names(table::cut)
                      + " FROM cut WHERE rep = ?"};
  for (auto& x : report.replicas) {
    if (!x.healthy())
      continue;
    auto found = row.bind(x.row.rep).step();
    if (!found)
      return found.error();
    if (*found)
      read_cut(row, x);
    else
      x.quarantine_reason = "no cut row";
    row.reset();
    if (auto known = schema::check_level(x.cut.feature_level);
        !known && x.healthy())
      return known;
  }
  return {};
}

result<void> read_member_list(connection& db, start_report& report) {
  statement rows{db, "SELECT value FROM store_meta WHERE name = ?1 UNION ALL "
                     "SELECT value FROM control WHERE name = ?2 AND rep IN "
                     "(SELECT rep FROM replica WHERE grp = 0)"};
  rows.bind(std::string_view{member_list_row_name}, member_list::name);
  return rows.each([&] {
    if (auto x = decode_member_list(rows.blob(0));
        supersedes(x, report.members))
      report.members = std::move(x);
  });
}

result<void> read_target_level(connection& db, start_report& report) {
  statement rows{db, "SELECT value FROM control WHERE name = ? AND rep IN "
                     "(SELECT rep FROM replica WHERE grp = 0)"};
  return rows.bind(target_level_name).each([&] {
    if (auto x = decode_target_level(rows.blob(0)))
      report.target_level = std::max(report.target_level, *x);
  });
}

} // namespace jindou::storage
