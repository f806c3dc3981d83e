#pragma once

#include "actors/http/webhooks/backoff.hpp"
#include "actors/http/webhooks/feed.hpp"

#include <map>
#include <random>
#include <vector>

namespace jindou::actors::webhooks {

/// The name under which each group keeps the position of a hook.
std::string position_name(hook which);

/// How far one hook has come in the logs of the groups that this node leads.
/// Each group replicates its position, so its next leader goes on from there.
class log_positions {
public:
  /// What a crash makes the back end hear twice.
  static constexpr std::int64_t save_interval_ms = 1'000;

  /// `at_start`: the groups before this node took its first message. There a
  /// hook begins that has no position yet.
  log_positions(const feed_services& services, hook which,
                const std::vector<log_cursor>& at_start);

  /// Follows changes of leader, and saves what is due, or all `at_once`.
  void step(bool at_once);

  /// Returns the groups to report for, each time in another order.
  std::vector<log_cursor> cursors();

  bool leads(group_id group) const;

  /// Notes where the logs end.
  void saw(const log_page& page);

  /// All up to `index` is done with.
  void pass(group_id group, record::log_index index, bool had_messages);

  /// Whether the store has all that is worth saving.
  bool saved() const;

  /// Whether each group that is led has some position in the store.
  bool started() const;

  std::uint64_t entries_behind() const;

private:
  struct place {
    enum class role : std::uint8_t { follows, asks, reports };
    role is = role::follows;
    record::log_index begin = 0, passed = 0, applied = 0;
    /// In the store (0: nothing), and the least that should be.
    record::log_index stored = 0, due = 0;
    bool saving = false;
  };

  void load(std::vector<log_cursor> groups);
  void take_over(const log_cursor& x);
  void save(group_id group, place& x);

  const feed_services& services_;
  std::string name_;
  std::map<group_id, place> places_;
  std::minstd_rand order_;
  bool loading_ = false;
  /// After the store has refused.
  backoff load_pause_, save_pause_;
  std::int64_t next_save_ms_ = 0;
};

/// Takes the place of a hook that was switched off, and removes its positions:
/// switched on again, it begins at the end of the log.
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

private:
  const feed_services& services_;
  std::string name_;
  std::vector<group_id> left_;
  std::size_t in_flight_ = 0;
  backoff pause_;
};

} // namespace jindou::actors::webhooks
