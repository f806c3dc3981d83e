#include "storage/backup/log/stored_entries.hpp"

#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "storage/backup/log/entry_order.hpp"
#include "storage/backup/log/entry_queue.hpp"
#include "storage/schema/replica_rows.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <utility>

namespace jindou::storage::backup_log {

namespace {

/// A short read transaction does not block WAL checkpoints.
constexpr std::size_t log_rows_per_search_step = 1'024;

/// A count of all messages takes minutes in a large store.
constexpr std::size_t sampled_log_rows_max = 16'384;

/// The missing entries are among the newest rows, or else they are erased.
constexpr std::size_t searched_log_rows_max = 2 * holes_max;

/// The holes by their replica and their index.
using hole_map
  = std::map<std::pair<record::rep_t, record::log_index>, shared_bytes*>;

/// No row has the replica number 0, so the holes of an unknown group stay.
hole_map holes_in(std::vector<entry_run>& runs,
                  const std::vector<replica_checkpoint>& replicas) {
  hole_map res;
  for (auto& x : runs) {
    if (x.records.front().size() != 0)
      continue;
    const auto found = std::ranges::find(
      replicas, x.group, [](const auto& one) { return one.state.group; });
    const record::rep_t rep = found == replicas.end() ? 0 : found->rep;
    for (auto index = x.first; auto& rec : x.records)
      res.emplace(std::pair{rep, index++}, &rec);
  }
  return res;
}

/// Returns the size of the record if it has filled a hole, or else 0.
std::size_t fill_hole(hole_map& holes, byte_span rec) {
  const auto head = record::read(rec);
  const auto found = head ? holes.find({head->rep, head->index}) : holes.end();
  if (found == holes.end())
    return 0;
  *found->second = shared_bytes{byte_vector{rec.begin(), rec.end()}};
  holes.erase(found);
  return rec.size();
}

} // namespace

result<std::vector<replica_checkpoint>> read_checkpoints(connection& db) {
  std::vector<replica_checkpoint> res;
  statement rows{db, "SELECT grp, applied, digest, rep FROM replica JOIN cut "
                     "USING (rep) WHERE state = ? ORDER BY grp"};
  TRY(rows.bind(static_cast<int>(replica_state::active)).each([&] {
    res.push_back({{static_cast<group_id>(rows.integer(0)),
                    static_cast<record::log_index>(rows.integer(1)),
                    static_cast<std::uint64_t>(rows.integer(2))},
                   static_cast<record::rep_t>(rows.integer(3))});
  }));
  return res;
}

bool is_message_record(const record::head& x) {
  return x.kind == record::kind::command
         && command::op{x.op} == command::append_message::declared.code;
}

result<std::uint64_t> estimate_messages(connection& db) {
  std::uint64_t rows = 0, messages = 0, newest = 0, oldest = 0;
  statement sample{db, "SELECT pos, rec FROM log ORDER BY pos DESC LIMIT ?"};
  TRY(sample.bind(sampled_log_rows_max).each([&] {
    oldest = static_cast<std::uint64_t>(sample.integer(0));
    newest = std::max(newest, oldest);
    const auto head = record::read(sample.blob(1));
    ++rows;
    if (head && is_message_record(*head))
      ++messages;
  }));
  return rows < sampled_log_rows_max
           ? messages
           : messages * newest / (newest - oldest + 1);
}

result<bool> has_user_data(connection& db) {
  auto res = false;
  statement tables{db,
                   "SELECT 1 WHERE EXISTS (SELECT 1 FROM channel) OR EXISTS "
                   "(SELECT 1 FROM user) OR EXISTS (SELECT 1 FROM device)"};
  TRY(tables.each([&res] { res = true; }));
  statement entries{db, "SELECT rec FROM log ORDER BY pos DESC LIMIT ?"};
  if (!res)
    TRY(entries.bind(log_rows_per_search_step).each([&] {
      using namespace command;
      const auto head = record::read(entries.blob(0));
      res = res
            || (head && head->kind == record::kind::command
                && is_one_of<append_message, channel_put, members_add, user_put,
                             device_put>(op{head->op}));
    }));
  return res;
}

result<bool> fill_holes(connection& db,
                        const std::vector<replica_checkpoint>& replicas,
                        std::vector<entry_run>& runs) {
  auto holes = holes_in(runs, replicas);
  if (holes.empty())
    return true;
  statement rows{
    db, "SELECT pos, rec FROM log WHERE pos < ? ORDER BY pos DESC LIMIT ?"};
  std::int64_t below = INT64_MAX;
  std::size_t bytes = 0;
  for (std::size_t searched = 0; searched < searched_log_rows_max;
       searched += log_rows_per_search_step) {
    const auto before = below;
    const auto done = rows.bind(below, log_rows_per_search_step).each([&] {
      below = rows.integer(0);
      if (bytes <= entry_queue::bytes_max)
        bytes += fill_hole(holes, rows.blob(1));
    });
    if (!done && done.error().what != fault::corrupt)
      return done.error();
    if (!done || holes.empty() || below == before
        || bytes > entry_queue::bytes_max)
      break;
  }
  return holes.empty();
}

} // namespace jindou::storage::backup_log
