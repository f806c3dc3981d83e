#include "actors/services/log_feeds/log_positions.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

/// A webhook's position in the Raft log is saved after this many entries even
/// if none of them was a message. Saving appends a log entry itself, so without
/// this threshold an idle node would write forever.
constexpr record::log_index unsaved_entries_max = 10'000;

/// A saved value grows with its held channels. Each of these many bytes delays
/// the next save by one interval, which limits the growth of the log.
constexpr std::size_t saved_bytes_per_interval = 2'048;

} // namespace

std::string position_name(hook which) {
  // Retention waits for the positions whose names begin with "webhook ". The
  // hooks for changes read revisions, so the log need not wait for them. A
  // provider of pushes must never delay retention.
  if (which == hook::push)
    return "device-push";
  // A reminder must not report a message that retention has hidden.
  if (which == hook::unread)
    return "reminders";
  return (reports_changes(which) ? "webhook-changes " : "webhook ")
         + std::string{name_of(which)};
}

log_positions::log_positions(const feed_services& services, hook which,
                             const std::vector<log_cursor>& at_start)
    : services_(services),
      which_(which),
      name_(position_name(which)),
      random_(services.node) {
  groups_.reserve(at_start.size());
  for (auto& x : at_start) {
    groups_.push_back(x.group);
    // A replica that cannot be read now is usable only after it is rebuilt.
    places_[x.group] = {.begin = x.applied};
  }
}

void log_positions::step(bool at_once) {
  auto now = services_.steady_ms();
  // Save the positions of all Raft groups at the same moment, so that the
  // writes share one disk flush.
  auto in_turn = at_once || now >= next_save_ms_;
  if (in_turn)
    next_save_ms_ = now + save_interval_ms;
  std::vector<log_cursor> unknown;
  for (auto& [group, x] : places_) {
    if (!services_.leads(group)) {
      x.is = place::role::follows;
      if (services_.copies(group))
        set_begin(group, 0);
      else if (x.begin == 0)
        unknown.push_back({.group = group, .wanted = false});
    } else if (x.is != place::role::reports) {
      x.is = place::role::asks;
      unknown.push_back({.group = group, .wanted = false});
    } else if ((in_turn || x.stored == 0) && save_pause_.over(now)) {
      save(group, x, at_once);
    }
  }
  if (!unknown.empty() && !loading_ && load_pause_.over(now)) {
    loading_ = true;
    services_.loop->start(load(std::move(unknown)));
  }
}

waiting<void> log_positions::load(std::vector<log_cursor> groups) {
  log_page_request query;
  query.page.cursors = std::move(groups);
  query.value_name = name_;
  const auto page = co_await services_.call().read_local(std::move(query));
  loading_ = false;
  if (!page)
    co_return load_pause_.fail(services_.steady_ms(), save_interval_ms);
  for (const auto& one : page->cursors)
    on_loaded(one);
}

void log_positions::on_loaded(const log_cursor& x) {
  if (x.applied == 0)
    return load_pause_.fail(services_.steady_ms(), save_interval_ms);
  auto& to = places_.at(x.group);
  if (to.begin == 0)
    set_begin(x.group, x.applied);
  if (to.is == place::role::follows)
    return;
  to.is = place::role::reports;
  to.applied = x.applied;
  auto saved = log_progress::decode(x.value, x.applied);
  to.stored = saved.passed;
  to.done.merge(saved);
  // Without a saved position, the applied index is no valid start. Messages
  // can be acknowledged before the first leader has saved its position.
  if (to.done.passed == 0) {
    to.done.passed = to.begin;
    to.begins_here = true;
  }
  if (to.stored == 0)
    to.due = to.done.passed;
}

void log_positions::set_begin(group_id group, record::log_index index) {
  places_.at(group).begin = index;
  if (auto i = services_.starts->find(which_); i != services_.starts->end())
    std::ranges::find(i->second, group, &log_cursor::group)->applied = index;
}

void log_positions::save(group_id group, place& x, bool at_once) {
  if (x.saving || !x.needs_save()
      || (!at_once && services_.steady_ms() < x.next_save_ms))
    return;
  x.saving = true;
  services_.loop->start(store(group, x));
}

waiting<void> log_positions::store(group_id group, place& x) {
  const auto index = x.done.passed;
  const auto changes = x.held_changes;
  auto value = x.done.encode();
  auto delay
    = static_cast<std::int64_t>(value.size() / saved_bytes_per_interval);
  x.next_save_ms = services_.steady_ms() + delay * save_interval_ms;
  const auto done
    = co_await services_.put_value(group, name_, std::move(value));
  x.saving = false;
  if (!done)
    co_return save_pause_.fail(services_.steady_ms(), save_interval_ms);
  x.stored = index;
  x.held_changes_stored = changes;
}

std::vector<log_cursor> log_positions::cursors() {
  std::vector<log_cursor> res;
  for (auto& [group, x] : places_)
    if (x.is == place::role::reports)
      res.push_back({group, x.done.passed});
  // Return the Raft groups in random order. If the order only rotated, a busy
  // group would nearly always be read before the next group and delay it.
  std::shuffle(res.begin(), res.end(), random_);
  return res;
}

bool log_positions::reports(group_id group) const {
  return places_.at(group).is == place::role::reports;
}

bool log_positions::leads(group_id group) const {
  return reports(group) && services_.leads(group);
}

std::vector<group_id> log_positions::groups_behind(const settling& wait) const {
  auto res = groups_;
  std::erase_if(res, [&](group_id x) {
    return !services_.leads(x)
           || (reports(x) && progress(x).passed >= wait.applied_in(x));
  });
  return res;
}

void log_positions::note_held(group_id group) {
  ++places_.at(group).held_changes;
}

void log_positions::saw(const log_page& page) {
  for (auto& x : page.cursors)
    places_.at(x.group).applied = x.applied;
}

void log_positions::pass(group_id group, record::log_index index,
                         bool had_messages) {
  auto& x = places_.at(group);
  x.done.passed = std::max(x.done.passed, index);
  if (had_messages || x.done.passed > x.stored + unsaved_entries_max)
    x.due = x.done.passed;
}

bool log_positions::saved() const {
  return std::ranges::none_of(places_, [](auto& one) {
    auto& x = one.second;
    return x.is == place::role::reports && x.needs_save();
  });
}

bool log_positions::started() const {
  return std::ranges::none_of(places_, [](auto& one) {
    return one.second.is != place::role::follows && one.second.stored == 0;
  });
}

std::uint64_t log_positions::entries_behind() const {
  std::uint64_t res = 0;
  for (auto& [group, x] : places_)
    if (x.is == place::role::reports)
      res += x.applied - std::min(x.applied, x.done.complete_to());
  return res;
}

// -- positions of a disabled hook ---------------------------------------------

position_eraser::position_eraser(const feed_services& services, hook which,
                                 const std::vector<log_cursor>& at_start)
    : services_(services), which_(which), name_(position_name(which)) {
  for (auto& x : at_start)
    if (!x.value.empty())
      left_.push_back(x.group);
}

void position_eraser::step(bool stopping) {
  if (stopping || left_.empty() || !pause_.over(services_.steady_ms()))
    return;
  if (services_.peers_may_send(which_))
    return pause_.fail(services_.steady_ms(), backoff::of_report_ms);
  for (auto group : std::exchange(left_, {})) {
    ++in_flight_;
    services_.loop->start(erase(group));
  }
}

waiting<void> position_eraser::erase(group_id group) {
  const auto done = co_await services_.put_value(group, name_, "");
  --in_flight_;
  if (done)
    co_return;
  left_.push_back(group);
  pause_.fail(services_.steady_ms(), backoff::of_report_ms);
}

} // namespace jindou::actors::webhooks
