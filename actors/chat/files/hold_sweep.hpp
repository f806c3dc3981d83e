#pragma once

#include "actors/chat/files/hold_writes.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

/// The steps of the sweeper, which deletes a file after its last hold. Each can
/// be repeated or abandoned, and two sweepers can run at once.
/// docs/adr/0017-file-holds.md explains why they delete no file in use.
namespace jindou::actors {

/// `read_dead_files` fails if it takes longer than this.
constexpr std::chrono::seconds dead_check_time{5};

/// A released hold keeps its file this much longer than its delay. A copy that
/// has read the hold while it was live is then in a log, or has failed.
constexpr std::chrono::seconds released_hold_wait{15};

static_assert(released_hold_wait > hold_write_time + dead_check_time);

/// Returns the holds in `phase` whose wait began between `since` and `until`,
/// up to `holds_per_command_max` of each group. It skips groups that it cannot
/// read.
waiting<std::vector<file_hold>> read_due_holds(node_call& call,
                                               keyed::hold_phase phase,
                                               std::uint64_t until,
                                               std::uint64_t since = 0);

/// What the sweeper has found out about a hold.
struct sweep_finding {
  group_id group = 0;
  command::swept_hold what;
};

sweep_finding finding_of(const file_hold& x, command::sweep_result result);

waiting<result<void>> store_findings(node_call& call,
                                     std::vector<sweep_finding> all);

/// Lets each released hold wait by the monotonic clock. Pure.
class released_holds {
public:
  using time_point = std::chrono::steady_clock::time_point;

  /// Takes the holds whose delay had ended at `now`, and forgets all others.
  /// Returns the findings for those that have waited unchanged.
  std::vector<sweep_finding> update(const std::vector<file_hold>& due,
                                    time_point now);

private:
  std::map<std::tuple<group_id, keyed::hold_id, std::uint64_t>, time_point>
    first_seen_;
};

/// True if a time in a hold is from a clock that was ahead. The `log_time` of a
/// group stays there after the correction, so later holds get it too. Pure.
bool lies_ahead(std::uint64_t time_ms, std::uint64_t now_ms);

/// Finds the holds that have waited long enough in one phase. If a wait begins
/// in the future, it measures that wait with the monotonic clock. Pure.
class hold_waits {
public:
  using time_point = std::chrono::steady_clock::time_point;

  /// Takes the first holds of the phase, and forgets all others. `now_ms` is 0
  /// while the clock may be wrong. Only a wait from time 0 ends then.
  std::vector<file_hold> ended(std::vector<file_hold> first,
                               std::chrono::nanoseconds wait,
                               std::uint64_t now_ms, time_point now);

private:
  std::map<std::tuple<group_id, keyed::hold_id, std::uint64_t>, time_point>
    first_seen_;
};

/// Finds the released holds of erased users and groups whose delay has ended.
/// Their `waits_from` is 0, so they are not in the order of time. Each call
/// therefore reads one page of each group, and moves on if none of it is due.
class erased_holds {
public:
  /// The parameters are those of `hold_waits::ended`.
  waiting<std::vector<file_hold>> ended(node_call& call,
                                        std::chrono::nanoseconds delay,
                                        std::uint64_t now_ms,
                                        hold_waits::time_point now);

private:
  std::map<group_id, keyed::hold_id> pages_;
  hold_waits waits_;
};

/// True if `x` is a dead hold of an erased user, and so young that its upload
/// can still end. While a bucket lacks that file, the sweeper postpones the
/// hold, so that the file stays pending. Pure.
bool may_await_upload(const file_hold& x, std::uint64_t now_ms);

/// True if the sweeper has recently postponed such a hold. The pauses grow from
/// seconds to 10 minutes. Pure.
bool pauses_for_upload(const file_hold& x, std::uint64_t now_ms);

/// A file with dead holds.
struct dead_file {
  /// Those of its holds that the sweeper has taken.
  std::vector<file_hold> taken;
  /// True if a hold still keeps the file.
  bool is_kept = false;
  /// If it is not kept, these are all of its holds.
  std::vector<file_hold> all = {};

  /// False also if another sweeper has finished the taken holds meanwhile.
  bool may_be_deleted() const;
};

/// Looks for other holds of the files of `dead`, in all Raft groups.
/// Errors: those of any group, and `errc::unknown` after `dead_check_time`.
waiting<result<std::map<std::string, dead_file>>>
read_dead_files(const node_call& call, std::vector<file_hold> dead);

/// The findings for dead files. Store `first` before `last`, because only a
/// taken hold brings the sweeper back to a file after a crash. Pure.
struct deletion_findings {
  std::vector<sweep_finding> first;
  std::vector<sweep_finding> last;

  void add_deleted(const dead_file& x);
  void add_taken(const dead_file& x, command::sweep_result result);
};

} // namespace jindou::actors
