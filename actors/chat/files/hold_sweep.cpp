#include "actors/chat/files/hold_sweep.hpp"

#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/options.hpp"
#include "messages/raft/cache_validity.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::actors {

namespace {

using dead_files = std::map<std::string, dead_file>;

/// Most files have one hold, and one that keeps the file ends the search.
constexpr std::size_t first_holds_per_group = 4;

bool has_hold(const std::vector<file_hold>& in, const file_hold& x) {
  return std::ranges::any_of(in, [&x](const file_hold& y) {
    return y.group == x.group && y.id == x.id && y.version == x.version;
  });
}

/// Adds the response to `query`. Returns true if it needs a further page.
bool add_found_holds(dead_file& to, const fetch_holds& query,
                     const std::vector<file_hold>& found) {
  // The prefix also matches the same key with an extension.
  for (const auto& x : found) {
    if (x.id.key != query.prefix)
      return false;
    to.is_kept = to.is_kept || x.keeps_file();
    to.all.push_back(x);
  }
  return found.size() == query.limit;
}

waiting<result<void>> add_all_holds(node_call& call, dead_files& to) {
  std::vector<fetch_holds> queries;
  for (const auto owner : call.data_groups())
    for (const auto& x : to)
      queries.push_back(
        {call.group_of(owner), {x.first}, x.first, first_holds_per_group});
  while (!queries.empty()) {
    CO_TRY(found, co_await call.read_each(queries));
    std::vector<fetch_holds> more;
    for (std::size_t i = 0; i < queries.size(); ++i) {
      if (!add_found_holds(to[queries[i].prefix], queries[i], found[i]))
        continue;
      more.push_back(query_after(queries[i], found[i]));
      more.back().limit = std::min(4 * queries[i].limit, fetched_holds_max);
    }
    std::erase_if(more, [&to](const auto& x) { return to[x.prefix].is_kept; });
    queries = std::move(more);
  }
  co_return result<void>{};
}

waiting<std::vector<file_hold>>
read_hold_pages(node_call& call, std::vector<fetch_due_holds> queries) {
  // Each command names the version that it has seen, so old data does no harm.
  auto local = call.next_call();
  local.tolerate_lag({});
  auto found = co_await local.read_all(std::move(queries));
  std::vector<file_hold> res;
  for (auto& x : found)
    if (x)
      std::ranges::move(*x, std::back_inserter(res));
  co_return res;
}

} // namespace

waiting<std::vector<file_hold>> read_due_holds(node_call& call,
                                               keyed::hold_phase phase,
                                               std::uint64_t until,
                                               std::uint64_t since) {
  std::vector<fetch_due_holds> queries;
  for (const auto owner : call.data_groups())
    queries.push_back({call.group_of(owner), phase, until,
                       command::holds_per_command_max, since});
  return read_hold_pages(call, std::move(queries));
}

sweep_finding finding_of(const file_hold& x, command::sweep_result result) {
  return {x.group, {x.id, x.version, result}};
}

waiting<result<void>> store_findings(node_call& call,
                                     std::vector<sweep_finding> all) {
  std::ranges::stable_sort(all, {}, &sweep_finding::group);
  proposal_list commands;
  command::holds_sweep next;
  for (auto x = all.begin(); x != all.end(); ++x) {
    next.holds.push_back(std::move(x->what));
    if (x + 1 == all.end() || x[1].group != x->group
        || next.holds.size() == command::holds_per_command_max)
      commands.add(data_owner::group(x->group), std::exchange(next, {}));
  }
  call.renew_deadline();
  co_return first_error(co_await call.propose_all(std::move(commands)));
}

std::vector<sweep_finding>
released_holds::update(const std::vector<file_hold>& due, time_point now) {
  std::vector<sweep_finding> res;
  const auto before = std::exchange(first_seen_, {});
  for (const auto& x : due) {
    const std::tuple state{x.group, x.id, x.version};
    const auto known = before.find(state);
    const auto since = known == before.end() ? now : known->second;
    first_seen_.emplace(state, since);
    if (now - since >= released_hold_wait)
      res.push_back(finding_of(x, command::sweep_result::expired));
  }
  return res;
}

bool lies_ahead(std::uint64_t time_ms, std::uint64_t now_ms) {
  constexpr std::uint64_t clock_error_ms_max = 60'000;
  return time_ms > now_ms + clock_error_ms_max;
}

std::vector<file_hold> hold_waits::ended(std::vector<file_hold> first,
                                         std::chrono::nanoseconds wait,
                                         std::uint64_t now_ms, time_point now) {
  const auto until = now_ms - std::min<std::uint64_t>(now_ms, whole_ms(wait));
  const auto before = std::exchange(first_seen_, {});
  std::erase_if(first, [&](const file_hold& x) {
    if (x.waits_from <= until || now_ms == 0)
      return x.waits_from > until;
    const std::tuple state{x.group, x.id, x.version};
    const auto known = before.find(state);
    if (known == before.end() && !lies_ahead(x.waits_from, now_ms))
      return true;
    const auto since = known == before.end() ? now : known->second;
    first_seen_.emplace(state, since);
    return now - since < wait;
  });
  return first;
}

waiting<std::vector<file_hold>>
erased_holds::ended(node_call& call, std::chrono::nanoseconds delay,
                    std::uint64_t now_ms, hold_waits::time_point now) {
  std::vector<fetch_due_holds> queries;
  for (const auto owner : call.data_groups()) {
    const auto group = call.group_of(owner);
    queries.push_back({group, keyed::hold_phase::released, 0,
                       command::holds_per_command_max, 0, pages_[group]});
  }
  auto found = co_await read_hold_pages(call, std::move(queries));
  // The last hold of a full page begins the next one.
  std::map<group_id, keyed::hold_id> next;
  std::map<group_id, std::size_t> sizes;
  for (auto& x : found) {
    if (++sizes[x.group] == command::holds_per_command_max)
      next[x.group] = x.id;
    // No backup from after the release needs the file.
    if (delay.count() != 0)
      x.waits_from = x.changed;
  }
  auto res = waits_.ended(std::move(found), delay, now_ms, now);
  for (const auto& x : res)
    next[x.group] = pages_[x.group];
  pages_ = std::move(next);
  co_return res;
}

bool may_await_upload(const file_hold& x, std::uint64_t now_ms) {
  return x.phase == keyed::hold_phase::dead
         && x.revoked == keyed::revocation::erased
         && now_ms < x.created + keyed::file_hold_row::upload_ms_max
         && !lies_ahead(x.created, now_ms);
}

bool pauses_for_upload(const file_hold& x, std::uint64_t now_ms) {
  constexpr std::uint64_t pause_ms_max = 600'000;
  return may_await_upload(x, now_ms) && x.waits_from > x.changed
         && !lies_ahead(x.waits_from, now_ms)
         && now_ms < x.waits_from
                       + std::min((x.waits_from - x.changed) / 4, pause_ms_max);
}

bool dead_file::may_be_deleted() const {
  return !is_kept && std::ranges::any_of(taken, [this](const file_hold& x) {
    return has_hold(all, x);
  });
}

waiting<result<dead_files>> read_dead_files(const node_call& call,
                                            std::vector<file_hold> dead) {
  const auto began_ms = boot_clock_ms();
  dead_files res;
  for (auto& x : dead) {
    auto& file = res[x.id.key];
    file.taken.push_back(std::move(x));
  }
  auto writing = call.next_call();
  CO_TRY(co_await settle_logs(writing));
  auto reading = call.next_call();
  reading.queries_at_once = 4;
  CO_TRY(co_await add_all_holds(reading, res));
  if (boot_clock_ms() - began_ms > whole_ms(dead_check_time))
    co_return errc::unknown;
  co_return res;
}

void deletion_findings::add_deleted(const dead_file& x) {
  using enum command::sweep_result;
  // A hold in this phase shows that the file was counted before.
  auto is_counted
    = std::ranges::count(x.all, keyed::hold_phase::deleted, &file_hold::phase)
      > 0;
  for (const auto& one : x.all) {
    if (!has_hold(x.taken, one))
      first.push_back(finding_of(one, file_deleted));
    else if (one.phase != keyed::hold_phase::dead
             || std::exchange(is_counted, true))
      last.push_back(finding_of(one, file_deleted));
    else
      last.push_back(finding_of(one, file_deleted_and_counted));
  }
}

void deletion_findings::add_taken(const dead_file& x,
                                  command::sweep_result result) {
  for (const auto& one : x.taken)
    last.push_back(finding_of(one, result));
}

} // namespace jindou::actors
