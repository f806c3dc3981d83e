#include "messages/chat/users/erasure_rounds.hpp"

#include <algorithm>
#include <utility>

namespace jindou {

namespace {

bool has_changed_in_last_round(
  const std::pair<const group_id, erasure_part>& x) {
  return x.second.changed_in == x.second.rounds;
}

} // namespace

bool erasure_rounds::job_state::needs(group_id group) const {
  return job->part_of(group).rounds < round && !unsaved.contains(group)
         && !saved.contains(group);
}

void erasure_rounds::set_jobs(const std::vector<erasure_job_ptr>& all) {
  auto before = std::exchange(jobs_, {});
  for (const auto& job : all) {
    if (!job->is_hiding())
      continue;
    auto& x = jobs_[job->name] = {job, job->round(groups_)};
    if (const auto i = before.find(job->name); i != before.end())
      x.unsaved = std::move(i->second.unsaved);
    // Another leader has finished these rounds meanwhile.
    std::erase_if(x.unsaved, [&job](const auto& part) {
      return job->part_of(part.first).rounds >= part.second.rounds;
    });
  }
}

erasure_job_ptr erasure_rounds::find(const std::string& name) const {
  const auto i = jobs_.find(name);
  return i == jobs_.end() ? nullptr : i->second.job;
}

std::vector<erasure_job_ptr> erasure_rounds::jobs_for(group_id group) const {
  std::vector<erasure_job_ptr> res;
  for (const auto& [name, x] : jobs_)
    if (x.needs(group))
      res.push_back(x.job);
  std::ranges::stable_sort(res, {}, &erasure_job::started);
  return res;
}

void erasure_rounds::finish(const std::string& name, group_id group,
                            erasure_part x) {
  ++x.rounds;
  if (const auto i = jobs_.find(name); i != jobs_.end())
    i->second.unsaved[group] = x;
}

/// A change is due at once, because a new leader would not find it again.
bool erasure_rounds::is_due(const job_state& x, const writer& by) const {
  if (by.writes_all
      || std::ranges::any_of(x.unsaved, has_changed_in_last_round))
    return true;
  for (group_id group = 1; group <= groups_; ++group)
    if (x.needs(group) && by.leads(group))
      return false;
  return true;
}

erasure_rounds::write erasure_rounds::write_of(const job_state& x,
                                               const writer& by) {
  write res{x.job, {}};
  part_map quiet;
  for (const auto& part : x.unsaved) {
    if (!has_changed_in_last_round(part))
      quiet.insert(part);
    else
      res.commands.push_back(x.job->progress(part.first, part.second));
  }
  if (quiet.empty())
    return res;
  quiet.insert(x.saved.begin(), x.saved.end()); // It replaces their value.
  res.commands.push_back(x.job->quiet_progress(by.node, quiet));
  return res;
}

std::vector<erasure_rounds::write>
erasure_rounds::due_writes(const writer& by) {
  std::vector<write> res;
  for (auto& [name, x] : jobs_) {
    std::erase_if(x.unsaved,
                  [&by](const auto& part) { return !by.leads(part.first); });
    if (!x.unsaved.empty() && is_due(x, by))
      res.push_back(write_of(x, by));
  }
  return res;
}

void erasure_rounds::note_saved(const std::string& name) {
  if (const auto i = jobs_.find(name); i != jobs_.end())
    i->second.saved.merge(std::exchange(i->second.unsaved, {}));
}

} // namespace jindou
