#include "apps/node/files/file_sweeper.hpp"

#include "actors/node_api/call_loop.hpp"
#include "actors/node_api/files/deletion_pause.hpp"
#include "actors/node_api/files/hold_sweep.hpp"
#include "actors/node_api/files/use_recount.hpp"
#include "apps/node/files/file_remover.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/raft/cache_validity.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <iterator>
#include <span>
#include <stop_token>
#include <utility>

namespace jindou::app {

namespace {

constexpr std::chrono::seconds file_sweep_interval{4};
constexpr std::chrono::minutes deletion_retry_max{10};

/// The share of each turn, so that the recount leaves the applier to clients.
constexpr std::chrono::seconds recount_time_per_turn{2};

/// The search for the other holds of so many files takes far less than
/// `actors::dead_check_time`.
constexpr std::size_t dead_holds_at_once = 128;

/// After so many failures in one turn, the store is probably down.
constexpr int deletion_failures_max = 3;

class file_sweeper {
public:
  explicit file_sweeper(file_sweeper_options options)
      : options_(std::move(options)), loop_(options_.node) {
    // nop
  }

  void run(const std::stop_token& stop) {
    stop_ = stop;
    for (auto next = clock::now(); loop_.idle_until(next, stop);
         next = clock::now() + file_sweep_interval)
      if (file_store_of(options_.config->files) != file_store::none)
        turn();
  }

private:
  using clock = std::chrono::steady_clock;
  using phase = keyed::hold_phase;

  void turn() {
    read_pause();
    if (!count_files())
      return;
    auto dead = due(phase::dead, INT64_MAX);
    report_waiting(dead);
    // It is 0 while the clock may be wrong. No delay ends then.
    const auto now = options_.ages->confirmed();
    if (!leads())
      return;
    recount_uses();
    end_waits(now);
    std::erase_if(dead, [this](const file_hold& x) {
      return actors::pauses_for_upload(x, cluster_ms());
    });
    std::ranges::move(due(phase::deleted, before(now, upload_time)),
                      std::back_inserter(dead));
    delete_files(std::move(dead));
  }

  bool leads() const {
    return options_.node.slots().cache_validity->leads(0);
  }

  std::uint64_t cluster_ms() const {
    return static_cast<std::uint64_t>(options_.node.cluster_ms());
  }

  static std::uint64_t before(std::uint64_t now, std::chrono::nanoseconds age) {
    return now - std::min<std::uint64_t>(now, whole_ms(age));
  }

  std::vector<file_hold> due(phase in, std::uint64_t until) {
    auto call = loop_.call();
    return loop_.run(actors::read_due_holds(call, in, until));
  }

  bool store(std::vector<actors::sweep_finding> all) {
    auto call = loop_.call();
    return static_cast<bool>(
      loop_.run(actors::store_findings(call, std::move(all))));
  }

  // -- the status -------------------------------------------------------------

  void read_pause() {
    if (const auto values = loop_.run(loop_.call().read_local(fetch_control{})))
      options_.status->pause = actors::pause_by(*values, *options_.config);
  }

  /// Returns false if no file with a managed key was ever uploaded.
  bool count_files() {
    auto call = loop_.call();
    call.tolerate_lag({});
    std::vector<fetch_file_totals> queries;
    for (const auto owner : call.data_groups())
      queries.push_back({call.group_of(owner)});
    keyed::file_totals_row added;
    keyed::file_totals_row deleted;
    for (const auto& rows : loop_.run(call.read_all(std::move(queries)))) {
      if (!rows)
        return true;
      for (const auto& x : *rows) {
        auto& sum = x.event == phase::deleted ? deleted : added;
        sum.files += x.files;
        sum.bytes += x.bytes;
      }
    }
    options_.status->files = added.files - std::min(added.files, deleted.files);
    options_.status->bytes = added.bytes - std::min(added.bytes, deleted.bytes);
    return added.files != 0;
  }

  void report_waiting(const std::vector<file_hold>& dead) const {
    const auto now = cluster_ms();
    auto oldest = now;
    for (const auto& x : dead)
      oldest = std::min(oldest, x.changed);
    options_.status->waiting_deletions = dead.size();
    options_.status->deletion_waited_s = (now - oldest) / 1'000;
  }

  // -- the sweep --------------------------------------------------------------

  void recount_uses() {
    if (!options_.has_level(sixth_feature_level))
      return;
    const auto end = clock::now() + recount_time_per_turn;
    while (!recount_.ended() && clock::now() < end && !stop_.stop_requested())
      if (auto call = loop_.call(); !loop_.run(recount_.step(call)))
        return;
  }

  std::vector<file_hold> may_end(phase in, std::uint64_t until) {
    auto res = due(in, until);
    std::erase_if(res, [this](const auto& x) { return !recount_.may_end(x); });
    return res;
  }

  void end_waits(std::uint64_t now) {
    const auto& files = options_.config->files;
    const auto released
      = may_end(phase::released, before(now, delete_delay_of(files)));
    auto all = released_.update(released, clock::now());
    for (const auto& x : may_end(phase::unsent, before(now, files.unsent_age)))
      all.push_back(actors::finding_of(x, command::sweep_result::unused));
    store(std::move(all));
  }

  void delete_files(std::vector<file_hold> dead) {
    if (clock::now() < retry_at_)
      return;
    failures_ = 0;
    // A file that cannot be deleted is postponed, and so comes last.
    std::ranges::stable_sort(dead, {}, &file_hold::waits_from);
    for (std::span rest{dead}; !rest.empty() && may_delete() && !is_paused();) {
      const auto some = rest.first(std::min(rest.size(), dead_holds_at_once));
      rest = rest.subspan(some.size());
      if (!delete_some({some.begin(), some.end()}))
        break;
    }
    retry_pause_
      = failures_ == 0
          ? clock::duration::zero()
          : std::clamp<clock::duration>(2 * retry_pause_, file_sweep_interval,
                                        deletion_retry_max);
    retry_at_ = clock::now() + retry_pause_;
  }

  bool is_paused() {
    auto call = loop_.call();
    const auto pause
      = loop_.run(actors::read_deletion_pause(call, options_.config));
    return !pause || *pause != deletion_pause::none;
  }

  /// A backup that begins after this check finds the holds already dead, so it
  /// does not need the file.
  bool may_delete() const {
    return !stop_.stop_requested() && failures_ < deletion_failures_max
           && options_.status->running_backups == 0;
  }

  bool delete_some(std::vector<file_hold> dead) {
    using enum command::sweep_result;
    const auto call = loop_.call();
    const auto files
      = loop_.run(actors::read_dead_files(call, std::move(dead)));
    if (!files)
      return false;
    actors::deletion_findings found;
    for (const auto& [key, x] : *files) {
      if (x.is_kept)
        found.add_taken(x, file_kept);
      else if (!x.may_be_deleted() || !may_delete())
        continue;
      else if (!awaits_upload(key, x) && remove(key, x))
        found.add_deleted(x);
      else
        found.add_taken(x, postponed);
    }
    return store(std::move(found.first)) && store(std::move(found.last));
  }

  bool awaits_upload(const std::string& key, const actors::dead_file& x) const {
    const auto is_young = [this](const file_hold& one) {
      return actors::may_await_upload(one, cluster_ms());
    };
    return std::ranges::any_of(x.taken, is_young)
           && std::ranges::count(x.all, phase::deleted, &file_hold::phase) == 0
           && can_still_get_file(*options_.config, key,
                                 options_.node.external_ms());
  }

  bool remove(const std::string& key, const actors::dead_file& x) {
    const auto done
      = remove_file(*options_.config, key, options_.node.external_ms());
    if (done && x.taken.front().phase == phase::dead)
      options_.counters->add(counter::files_deleted);
    if (done)
      return true;
    options_.counters->add(counter::file_deletions_failed);
    if (failures_++ == 0)
      spdlog::warn("[file-not-deleted] cannot delete a file that is no longer "
                   "used: {}. The node tries again later.",
                   done.error());
    return false;
  }

  static constexpr std::chrono::milliseconds upload_time{
    keyed::file_hold_row::upload_ms_max};

  file_sweeper_options options_;
  actors::call_loop loop_;
  std::stop_token stop_;
  actors::released_holds released_;
  actors::use_recount recount_;
  /// The failed deletions of this turn.
  int failures_ = 0;
  clock::duration retry_pause_{};
  clock::time_point retry_at_;
};

} // namespace

std::jthread start_file_sweeper(file_sweeper_options options) {
  auto x = std::make_unique<file_sweeper>(std::move(options));
  return std::jthread{
    [x = std::move(x)](const std::stop_token& stop) { x->run(stop); }};
}

} // namespace jindou::app
