#include "tests/whole_cluster/deletion/long_run.hpp"

#include "tests/whole_cluster/deletion/audit.hpp"
#include "tests/whole_cluster/deletion/chat_service.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <functional>
#include <utility>

namespace jindou::whole::deletion {

namespace {

/// Each service looks for work at least once in this time.
constexpr nanos round_time = 6s;

/// A file needs up to five rounds: the removal of its message, the end of an
/// unused hold, the delay, the sweeper's own wait, and the deletion.
constexpr int last_rounds_max = 8;

profile profile_with_services(timeline& time, surroundings& around) {
  profile res{time};
  res.services = &around;
  // With one group, no change has two steps in different groups.
  res.config.cluster.groups = std::max(res.config.cluster.groups, 2U);
  res.config.retention.max_age = time.between(48h, 240h) / 1s * 1s;
  res.config.retention.expire_on = true;
  auto& files = res.config.files;
  // Nothing connects to this address, because the bucket is simulated.
  files.bucket_url = files.delete_url = "http://127.0.0.1:4/bucket";
  files.access_key_id = files.secret_access_key = "simulated";
  files.delete_delay = time.between(3h, 72h);
  files.unsent_age = time.between(24h, 96h);
  return res;
}

class long_run {
public:
  long_run(std::uint64_t seed, defect broken, const std::string& folder)
      : time_(seed), nodes_(time_, drawn_, folder, defect::none) {
    around_.broken = broken;
    around_.on_deletion = [this](const auto& key) { audit_.on_deletion(key); };
    book_.delete_delay = drawn_.config.files.delete_delay;
    book_.unsent_age = drawn_.config.files.unsent_age;
  }

  [[noreturn]] void run(nanos length) {
    await_whole();
    if (!users_.set_up(drawn_.config.retention.max_age))
      audit_.violations.emplace("L3", "the groups cannot be made");
    around_.has_failures = true;
    while (time_.now() < length && audit_.violations.empty()) {
      busy_period();
      quiet_period();
    }
    if (audit_.violations.empty())
      settle();
    end();
  }

private:
  void at_random_times(nanos within, std::uint64_t count,
                       const std::function<void()>& act) {
    for (; count > 0; --count)
      time_.after(time_.between({}, within), act);
  }

  void correct_clocks() {
    for (node_id id = 1; id <= node_count; ++id)
      nodes_.node(id).life.skew = {};
  }

  /// Calls, failures and steps of services can still be running at its end.
  void busy_period() {
    const auto length = time_.between(round_time / 2, 3 * round_time / 2);
    if (time_.one_in(2))
      correct_clocks();
    drawn_.turns.stalls = time_.one_in(6);
    // The calls of the previous period end first.
    time_.after(1500ms, [this] { users_.erase_former_guests(); });
    at_random_times(length, 20, [this] { users_.act(); });
    at_random_times(length, 6, [this] { audit_.sample(nodes_.any_node()); });
    at_random_times(length, time_.below(3), [this] { nodes_.strike(); });
    time_.run_for(2s);
    if (time_.one_in(4))
      users_.replace_guest();
    time_.run_for(length - 2s);
    if (time_.one_in(2))
      users_.interrupt_a_change();
  }

  /// A node that is stopped here misses the next busy period too. The others
  /// then no longer keep their logs for it.
  void quiet_period() {
    resume_stopped_node();
    if (time_.one_in(6)) {
      stopped_ = nodes_.any_node().id;
      nodes_.stop(stopped_);
    }
    time_.leap(time_.between(2h, time_.one_in(2) ? 24h : 96h));
  }

  void resume_stopped_node() {
    if (stopped_ != 0)
      nodes_.resume(std::exchange(stopped_, 0));
  }

  /// Ends the failures, and lets time pass until nothing that was due is left.
  void settle() {
    const auto due_at = time_.now();
    time_.note("the failures end");
    around_.has_failures = drawn_.turns.stalls = false;
    resume_stopped_node();
    correct_clocks();
    await_whole();
    for (auto left = last_rounds_max; left > 0; --left) {
      users_.erase_former_guests();
      time_.run_for(round_time);
      audit_.unfinished.clear();
      audit_.inspect_bucket(due_at);
      for (node_id id = 1; id <= node_count; ++id)
        if (audit_.unfinished.empty() || left == 1)
          audit_.inspect(nodes_.node(id), due_at);
      if (audit_.unfinished.empty())
        return;
      time_.leap(std::max(book_.delete_delay, book_.unsent_age) + clock_error);
    }
    audit_.violations.merge(audit_.unfinished);
  }

  void await_whole() {
    auto whole = [this] {
      return nodes_.node(1).is_whole() && nodes_.node(2).is_whole()
             && nodes_.node(3).is_whole();
    };
    if (!time_.run_until(whole, site::fault_time_max + 10s))
      audit_.violations.emplace("L1", "the nodes do not become ready");
  }

  [[noreturn]] void end() {
    auto counts = nodes_.counts();
    const auto now = time_.now();
    counts["days"] = now / 24h;
    for (const auto& x : book_.posts)
      counts["messages-kept"] += now < book_.needed_until(x) ? 1 : 0;
    for (const auto& x : book_.files)
      counts["files-kept"] += now < book_.needed_until(x) ? 1 : 0;
    for (const auto& x : book_.users)
      counts["users-erased"] += x.erasure.is_confirmed() ? 1 : 0;
    time_.end_run(audit_.violations, counts);
  }

  timeline time_;
  surroundings around_;
  profile drawn_ = profile_with_services(time_, around_);
  site nodes_;
  model book_;
  chat_service users_{time_, nodes_, around_, book_};
  audit audit_{time_, around_, book_};
  node_id stopped_ = 0;
};

} // namespace

void live_for(std::chrono::days length, std::uint64_t seed, defect broken,
              const std::string& folder) {
  long_run{seed, broken, folder}.run(length);
}

} // namespace jindou::whole::deletion
