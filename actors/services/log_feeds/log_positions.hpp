#pragma once

#include "actors/services/log_feeds/backoff.hpp"
#include "actors/services/log_feeds/feed.hpp"
#include "actors/services/log_feeds/log_progress.hpp"

#include <map>
#include <random>
#include <vector>

namespace jindou::actors::webhooks {

/// Returns the key under which each Raft group stores how far a webhook has
/// processed its log.
std::string position_name(hook which);

/// Tracks up to which log index (the position) one webhook has sent messages to
/// the back end, for each Raft group that this node leads. Each group
/// replicates its position, so a new leader continues from there.
class log_positions {
public:
  /// The interval at which a webhook's progress in the log is saved. After a
  /// crash, the messages sent since the last save are sent to the back end
  /// again.
  static constexpr std::int64_t save_interval_ms = 1'000;

  /// `at_start` holds the end of each Raft group's log before this node
  /// accepted its first message. A webhook that has no saved progress starts
  /// there. If the node copies a group's history later, the webhook starts
  /// behind that history instead.
  log_positions(const feed_services& services, hook which,
                const std::vector<log_cursor>& at_start);

  /// Handles leader changes and saves changed positions every
  /// `save_interval_ms`. If `at_once` is true, it saves them without waiting
  /// for the interval.
  void step(bool at_once);

  /// Returns the last processed log index of each Raft group whose webhooks
  /// this node sends. The groups are in a new random order each time.
  std::vector<log_cursor> cursors();

  /// Returns all Raft groups that store messages.
  const std::vector<group_id>& groups() const {
    return groups_;
  }

  /// True if this node led the group at the last `step`, and has loaded its
  /// position.
  bool reports(group_id group) const;

  /// True if `reports` is true and this node still leads the group.
  bool leads(group_id group) const;

  /// True if this node has found no saved position in the group.
  bool begins_here(group_id group) const {
    return places_.at(group).begins_here;
  }

  /// Returns what is reported of a group. After a change to its held channels
  /// or parked entries, call `note_held`.
  log_progress& progress(group_id group) {
    return places_.at(group).done;
  }

  const log_progress& progress(group_id group) const {
    return places_.at(group).done;
  }

  /// Requests a save of the group, because its held channels have changed.
  void note_held(group_id group);

  /// Records the applied index of each Raft group from a log read. It is used
  /// to compute how many entries the webhook still has to process.
  void saw(const log_page& page);

  /// Marks all entries of `group` up to `index` as handled. `had_messages` is
  /// true if the newly handled entries contained a message.
  void pass(group_id group, record::log_index index, bool had_messages);

  /// True if the webhook's progress is saved in every Raft group that needs a
  /// save.
  bool saved() const;

  /// True if every Raft group that this node leads has stored the log index
  /// from which the webhook continues.
  bool started() const;

  std::uint64_t entries_behind() const;

  /// Returns the groups that this node leads, and whose position has not
  /// reached the goal of `wait`.
  std::vector<group_id> groups_behind(const settling& wait) const;

private:
  struct place {
    enum class role : std::uint8_t { follows, asks, reports };
    role is = role::follows;
    /// `begin` is 0 if it must be read again, because the node copies history.
    record::log_index begin = 0, applied = 0;
    log_progress done = {};
    /// `stored` is the log index that was last saved as the webhook's progress,
    /// or 0 if there is none. `due` is the index that should be saved. A save
    /// is needed while `stored` is less than `due`.
    record::log_index stored = 0, due = 0;
    /// These count the changes of the held channels, and the saved ones.
    std::uint64_t held_changes = 0, held_changes_stored = 0;
    /// A long value is saved less often, and not again before this time.
    std::int64_t next_save_ms = 0;
    bool saving = false;
    bool begins_here = false;

    bool needs_save() const {
      return stored < due || held_changes_stored < held_changes;
    }
  };

  waiting<void> load(std::vector<log_cursor> groups);
  void on_loaded(const log_cursor& x);
  void set_begin(group_id group, record::log_index index);
  void save(group_id group, place& x, bool at_once);
  waiting<void> store(group_id group, place& x);

  const feed_services& services_;
  hook which_;
  std::string name_;
  std::map<group_id, place> places_;
  std::vector<group_id> groups_;
  std::minstd_rand random_;
  bool loading_ = false;
  /// The retry delays after the store has failed to load or save a position.
  backoff load_pause_, save_pause_;
  std::int64_t next_save_ms_ = 0;
};

/// Runs for a disabled webhook and deletes its saved progress in the Raft logs.
/// If the webhook is enabled again later, it then starts at the end of the log.
class position_eraser final : public feed {
public:
  position_eraser(const feed_services& services, hook which,
                  const std::vector<log_cursor>& at_start);

  void step(bool stopping) override;

  bool started() const override {
    return left_.empty() && drained();
  }

  bool drained() const override {
    return in_flight_ == 0;
  }

  bool ended() const override {
    return started();
  }

private:
  waiting<void> erase(group_id group);

  const feed_services& services_;
  hook which_;
  std::string name_;
  std::vector<group_id> left_;
  std::size_t in_flight_ = 0;
  backoff pause_;
};

} // namespace jindou::actors::webhooks
