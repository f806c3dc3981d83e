#include "tests/whole_cluster/admin.hpp"

#include "messages/catalog/command.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees it

namespace jindou::whole {

namespace {

/// Returns the id of the node's working replica of `group`, or 0.
raft::replica_id replica_of(const member& at, group_id group) {
  auto status = at.status();
  auto x = std::ranges::find(status->groups, group, &raft_snapshot::group::id);
  return x == status->groups.end() || x->role == "aside" ? 0 : x->replica;
}

/// Returns the entry of `node` in the member list that `at` knows, if any.
std::optional<listed_member> entry_of(node_id node, const member& at) {
  auto list = at.status()->list;
  const auto* x = list ? list->find(node) : nullptr;
  return x != nullptr ? std::optional{*x} : std::nullopt;
}

} // namespace

admin::admin(timeline& time, const profile& drawn, site& nodes)
    : time_(time), drawn_(drawn), nodes_(nodes) {
  // nop
}

bool admin::begin(member_job job) {
  if (job == member_job::none)
    return true;
  target_ = nodes_.any_node().id;
  // A new member replays the logs of the other groups.
  for (group_id g = 0; g <= drawn_.config.cluster.groups; ++g)
    if (job != member_job::rebuild && !time_.one_in(3) && !pad_log(g))
      return false;
  then_wait(5s);
  if (job == member_job::replace)
    plan_replace();
  else if (job == member_job::rebuild)
    plan_rebuild();
  else
    plan_remove_and_add();
  work();
  return true;
}

/// Makes a log so long that a new member gets it as a snapshot. The large
/// entries push the others out of the leader's cache.
bool admin::pad_log(group_id group) {
  constexpr std::pair<std::size_t, std::size_t> batches[]{
    {360, 1}, {360, 1}, {360, 1}, {70, 2'000}, {70, 2'000}};
  for (auto [entries, bytes] : batches) {
    const command::control_put put{"padding", std::string(bytes, 'x')};
    auto done = std::make_shared<bool>(false);
    nodes_.any_node().propose(
      group, std::vector<command::any>(entries, put),
      make_reply<std::vector<command::applied>>(
        [done](const auto& x) { *done = static_cast<bool>(x); }));
    if (!time_.run_until([done] { return *done; }, 10s))
      return false;
  }
  return true;
}

void admin::plan_replace() {
  then([this] {
    nodes_.stop(target_);
    nodes_.wipe(target_);
  });
  if (time_.one_in(2)) {
    // The other members must reject an empty node that comes too early.
    then([this] { nodes_.resume(target_); });
    then_wait(2s);
    then([this] { nodes_.stop(target_); });
  }
  plan_join(member_request::what::replace);
}

void admin::plan_rebuild() {
  auto group
    = static_cast<group_id>(time_.below(drawn_.config.cluster.groups + 1));
  auto former = replica_of(nodes_.node(target_), group);
  // A kill can undo the quarantine before it is stored, so this step repeats
  // it.
  steps_.emplace_back([=, this, hit = nanos{}]() mutable {
    auto& at = nodes_.node(target_);
    auto now = replica_of(at, group);
    if (now == former && std::exchange(hit, at.started) != at.started) {
      time_.note(fmt::format("node {} quarantines group {}", at.id, group));
      at.quarantine(group);
    }
    return now != former && now != 0;
  });
}

void admin::plan_remove_and_add() {
  then_run(member_request::what::remove);
  steps_.emplace_back([this] { return !entry_of(target_, other_node()); });
  then_wait(1s);
  then([this] {
    nodes_.stop(target_);
    nodes_.wipe(target_);
  });
  plan_join(member_request::what::add);
}

void admin::plan_join(member_request::what how) {
  then_run(how);
  then([this] { nodes_.resume(target_); });
  steps_.emplace_back([this] {
    auto x = entry_of(target_, nodes_.node(target_));
    return x && x->state == member_state::active && x->boot_above > 0;
  });
}

void admin::then(std::function<void()> action) {
  steps_.emplace_back([action = std::move(action)] {
    action();
    return true;
  });
}

void admin::then_wait(nanos most) {
  steps_.emplace_back([this, most, until = never]() mutable {
    if (until == never)
      until = time_.now() + time_.between({}, most);
    return time_.now() >= until;
  });
}

/// Adds a step that runs a member command on other nodes until it succeeds.
void admin::then_run(member_request::what kind) {
  struct call {
    member* at = nullptr;
    bool done = false;
  };
  auto x = std::make_shared<call>();
  auto on_response = [this, x](const result<std::string>& why) {
    x->at = nullptr;
    x->done = why && why->empty();
    time_.note(fmt::format("member command for node {}: {}", target_,
                           x->done ? "done"
                           : why   ? *why
                                   : to_string(why.error())));
  };
  steps_.emplace_back([=, this] {
    auto& at = other_node();
    // A removal whose response was lost can be complete already.
    if (x->done
        || (kind == member_request::what::remove && at.status()->list
            && !entry_of(target_, at)))
      return true;
    if ((x->at == nullptr || x->at->life.dead()) && at.listens()) {
      x->at = &at;
      at.change({kind,
                 target_,
                 {target_, "127.0.0.1", static_cast<std::uint16_t>(target_)}},
                make_reply<std::string>(on_response));
    }
    return false;
  });
}

member& admin::other_node() const {
  auto ahead = static_cast<node_id>(time_.below(node_count - 1));
  return nodes_.node((target_ + ahead) % node_count + 1);
}

void admin::work() {
  while (!steps_.empty() && steps_.front()())
    steps_.pop_front();
  if (!steps_.empty())
    time_.after(time_.between(50ms, 300ms), [this] { work(); });
}

} // namespace jindou::whole

// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)
