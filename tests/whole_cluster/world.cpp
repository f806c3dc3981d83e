#include "tests/whole_cluster/world.hpp"

#include "tests/whole_cluster/admin.hpp"
#include "tests/whole_cluster/back_end.hpp"
#include "tests/whole_cluster/device.hpp"
#include "tests/whole_cluster/presence_check.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace jindou::whole {

namespace {

class world {
public:
  world(std::uint64_t seed, defect broken, const std::string& folder)
      : time_(seed), drawn_(time_), nodes_(time_, drawn_, folder, broken) {
    for (auto* uid : {"ann", "ann", "bob", "cat"})
      devices_.emplace_back(time_, book_, nodes_, uid);
    for (node_id home = 1; home <= node_count; ++home)
      devices_.emplace_back(time_, book_, nodes_, "dan", home);
  }

  [[noreturn]] void run(member_job job) {
    await_whole();
    insist(back_end_.set_up(nodes_.any_node()), "users cannot be made");
    insist(admin_.begin(job), "the logs cannot be padded");
    suffer();
    heal();
    check_presence(book_, nodes_);
    for (auto of : all_chats)
      for (node_id id = 1; id <= node_count; ++id)
        insist(back_end_.read_replica(nodes_.node(id), of), "no history");
    check_history(book_);
    end();
  }

private:
  void repeat(nanos pause_max, const std::function<void()>& act) {
    time_.after(time_.between({}, pause_max), [=, this] {
      if (quiet_)
        return;
      act();
      repeat(pause_max, act);
    });
  }

  /// Changes a random access setting, such as a deny list. As soon as the back
  /// end gets its response, the user "dan" sends on every node. This checks
  /// that the change is already visible everywhere (guarantee V11).
  void change_a_rule() {
    auto which = static_cast<rule>(time_.below(rule_count));
    if (book_.writes[rule::muted].back().value % 2 == 1)
      // End the send ban first. It stops every SEND, so the other settings
      // would not be tested.
      which = rule::muted;
    back_end_.change(nodes_.any_node(), which, [this] {
      for (auto& x : devices_)
        if (x.uid == "dan" && !quiet_)
          x.talk();
    });
  }

  void suffer() {
    drawn_.turns.stalls = time_.one_in(3);
    for (auto& x : devices_)
      repeat(drawn_.client_pause, [&x] { x.act(); });
    repeat(drawn_.fault_pause, [this] {
      nodes_.strike();
      // Change access settings during the failure, when a node may miss them.
      for (auto i = 0; i < 3; ++i)
        change_a_rule();
    });
    repeat(1500ms, [this] { change_a_rule(); });
    repeat(1500ms, [this] {
      auto of = all_chats[time_.below(all_chats.size())];
      back_end_.read(nodes_.any_node(), of);
    });
    repeat(100ms, [this] { check_offline(book_, nodes_, time_.now()); });
    time_.run_for(15s);
    time_.run_until([this] { return admin_.is_done(); }, 15s);
    quiet_ = true;
    drawn_.turns.stalls = false;
  }

  /// Waits for the failures to end. Then it checks that every node accepts
  /// logins and SENDs, and that every SEND on an open connection has a
  /// response.
  void heal() {
    time_.run_for(site::fault_time_max);
    insist(time_.run_until([this] { return admin_.is_done(); }, 30s),
           "the member job does not end");
    await_whole();
    time_.run_for(2s);
    auto healed = time_.now();
    time_.note("healed");
    for (auto step : {&device::come_back, &device::talk}) {
      for (auto& x : devices_)
        (x.*step)();
      time_.run_for(2500ms);
    }
    for (auto& v : book_.visits)
      book_.require(v.login.begin < healed || v.kicked || v.login.end != never,
                    "L1", "no CONNACK for connection", v.connection);
    for (auto& x : book_.messages)
      for (auto& a : x.attempts) {
        auto owed
          = a.time.begin > healed ? a.outcome_unknown() : a.time.end == never;
        book_.require(!owed || !a.over->is_open(), "L2",
                      "no answer for message", a.as.message);
      }
  }

  void await_whole() {
    auto whole = [this] {
      return nodes_.node(1).is_whole() && nodes_.node(2).is_whole()
             && nodes_.node(3).is_whole();
    };
    book_.require(time_.run_until(whole, 10s), "L1",
                  "nodes are not ready within seconds:", 10);
  }

  void insist(bool holds, const char* what) {
    if (holds)
      return;
    book_.violations.emplace("L3", what);
    end();
  }

  [[noreturn]] void end() {
    auto counts = nodes_.counts();
    counts["reads"] = book_.reads.size();
    for (auto& x : book_.messages) {
      counts["repeats"] += x.attempts.size() - 1;
      for (auto& a : x.attempts)
        ++counts[fmt::format("sendack-{}", static_cast<int>(a.reason))];
    }
    for (auto& v : book_.visits) {
      ++counts[fmt::format("connack-{}", static_cast<int>(v.connack))];
      counts["kicks"] += v.kicked ? 1 : 0;
    }
    time_.end_run(book_.violations, counts);
  }

  timeline time_;
  profile drawn_;
  site nodes_;
  ledger book_;
  back_end back_end_{time_, book_};
  admin admin_{time_, drawn_, nodes_};
  std::deque<device> devices_;
  bool quiet_ = false;
};

} // namespace

void live_through(std::uint64_t seed, defect broken, member_job job,
                  const std::string& folder) {
  world{seed, broken, folder}.run(job);
}

} // namespace jindou::whole
