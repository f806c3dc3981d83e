#pragma once

#include "actors/chat/push/service/push_work.hpp"

#include <list>
#include <map>
#include <tuple>

namespace jindou::actors::device_push {

/// Remembers the last push of each chat that each device has accepted, and says
/// when it must be compared with the store again. It holds no text. Pure.
class shown_pushes {
public:
  /// A badge counts no more chats.
  static constexpr std::size_t per_device_max = 100;

  /// An update waits so long after a change, to cover the following ones too.
  static constexpr std::int64_t delay_ms = 1'000;

  /// After so many failed attempts, an update is dropped.
  static constexpr unsigned retries_max = 8;

  /// It is enough for about 35,000 pushes.
  static constexpr std::size_t usual_bytes = 32 << 20;

  /// Beyond `bytes_max`, the oldest pushes are forgotten.
  explicit shown_pushes(std::size_t bytes_max = usual_bytes)
      : bytes_max_(bytes_max) {
    // nop
  }

  /// Lets an update become due for the devices of `uid` whose badge counts the
  /// chat. An empty `uid` means that a message has changed, for all users.
  void on_change(const channel_key& channel, const std::string& uid,
                 std::int64_t now_ms);

  /// Returns at most `most` updates to check. It does not return one again,
  /// unless there is a new reason. It stops at the update of a `busy` user.
  std::vector<chat_push> take_due(push_time now, std::size_t most,
                                  const busy_users& busy = {});

  /// An entry is also due when its message expires, which can be days ahead.
  static constexpr std::int64_t soon_ms = 60'000;

  /// True if an update is due at that time.
  bool has_due(std::int64_t time_ms) const {
    return !due_.empty() && due_.begin()->first <= time_ms;
  }

  /// Lets the updates that wait for at most `soon_ms` become due now.
  void hurry(std::int64_t now_ms);

  /// Lets an update from `take_due` wait again.
  void postpone(const chat_push& x, std::int64_t due_ms);

  /// Forgets the push that the update `x` is about.
  void forget(const chat_push& x);

  /// False if another push has overtaken the update `x` during its check.
  bool needs(const chat_push& x, bool is_badge) const;

  /// True if the last notification of the device of `x` was about a chat that
  /// its badge did not count, such as a mention in a muted chat. A badge of 0
  /// does not show that the user has read it.
  bool rang_outside_badge(const chat_push& x) const;

  /// The chats that a running attempt takes out of the badge.
  using cleared_chats = std::vector<channel_key>;

  /// Call it when an attempt starts. Its badge counts as set from now on, so
  /// that a device gets one update for many read chats.
  cleared_chats begin(const chat_push& x, const push_effect& effect);

  /// The device has accepted `x`, and shows `preview`. Without one, it shows
  /// the same as before. The next update is not due before `next_ms`.
  void accept(const chat_push& x, std::optional<std::uint64_t> preview,
              push_time now, std::int64_t next_ms);

  /// The attempt has failed. With `retry_ms`, its updates are due again then.
  void reject(const chat_push& x, const cleared_chats& cleared,
              std::optional<std::int64_t> retry_ms);

  std::size_t bytes() const {
    return bytes_;
  }

private:
  struct entry;
  using place = std::list<entry>::iterator;
  using timetable = std::multimap<std::int64_t, place>;

  /// The uid, the registration, the channel, and true for a mention. The keys
  /// are views of the entry.
  using device_key = std::tuple<std::string_view, std::string_view,
                                std::uint8_t, std::string_view, bool>;
  using chat_key = std::tuple<std::uint8_t, std::string_view, std::string_view,
                              std::string_view, bool>;

  struct entry {
    /// The update to check. It has no `shown` until the first push is accepted.
    chat_push update;
    unsigned running = 0;
    /// An update has become due while an attempt was running.
    bool is_overdue = false;
    bool counted = false;
    /// See `rang_outside_badge`. At most one entry of a device has it.
    bool is_last_and_uncounted = false;
    std::int64_t not_before_ms = 0;
    std::size_t bytes = 0;
    std::optional<timetable::iterator> due = {};
  };

  static device_key device_key_of(const chat_push& x);
  static chat_key chat_key_of(const chat_push& x);

  std::optional<place> find(const chat_push& x) const;
  std::vector<place> of_device(const chat_push& x) const;
  place add(const chat_push& x);
  void remove(place x);
  void end_attempt(place x);
  void wake(place x, std::int64_t at_ms);
  void wake_at_expiry(place x, push_time now);

  std::size_t bytes_max_;
  std::size_t bytes_ = 0;
  /// The push that has rung last is last.
  std::list<entry> all_;
  std::map<device_key, place> by_device_;
  std::map<chat_key, place> by_chat_;
  timetable due_;
};

} // namespace jindou::actors::device_push
