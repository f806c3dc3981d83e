#pragma once

#include "messages/log/applied_listener.hpp"
#include "storage/state/applier/apply_progress.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>

namespace jindou::storage {

struct notifier_options {
  /// Null: nobody hears anything but answers.
  std::shared_ptr<applied_listener> listener;
  /// Names a channel of a group; nothing if that cannot be read.
  std::function<std::optional<channel_key>(group_id, std::uint32_t chan_no)>
    key_of;
  applied_listener::read_fun read;
  /// Called from any thread when it is no longer `crowded`.
  std::function<void()> wake;
  /// Entries in front of this stood in the log when the process started: nobody
  /// who is connected now was so when they were sent.
  position first_fresh = 0;
};

/// Tells what the applier has carried out, so that each CHANNEL hears of its
/// entries once and in the order of the log: of a whole proposal of its own by
/// the answer, of all else by news.
class change_notifier {
public:
  /// Of news that no channel has worked off yet. Each counts as 64 KiB more
  /// than it is, so that a node that catches up has fewer under way than the
  /// queue of a pusher holds.
  static constexpr std::size_t weight_max = 32 << 20;
  static constexpr std::size_t weight_of_one = 64 << 10;

  /// How much of an order has been told.
  struct cursor {
    std::size_t item = 0;
    std::size_t origin = 0;
  };

  change_notifier() = default;
  explicit change_notifier(notifier_options options);

  /// Whether what is applied must be told before the next item is: the lists
  /// that go along with messages are those of their time.
  static bool due_before_next(const apply_progress& x);

  /// Passes the item that was applied last to `applied_listener::on_command`.
  void note(const apply_progress& x) const;

  /// Tells what is applied, up to the end of the next origin. Returns that, to
  /// be answered before the next call; null: all is told.
  const apply_order::origin* tell(const apply_progress& x, cursor& at);

  /// Whether the applier is to begin no further order for now.
  bool crowded() const {
    return load_ && load_->weight > weight_max;
  }

private:
  struct load {
    std::atomic<std::size_t> weight{0};
    std::function<void()> wake;
  };

  /// Shape: `own` is null unless a CHANNEL of this node has proposed them.
  void tell_items(const apply_progress& x, cursor& at, std::size_t end,
                  const apply_order::origin* own);
  void send(group_id group, channel_news x);

  notifier_options options_;
  std::shared_ptr<load> load_;
};

} // namespace jindou::storage
