#pragma once

#include "actors/chat/push/service/push_work.hpp"

#include <functional>
#include <list>
#include <map>
#include <tuple>

namespace jindou::actors::device_push {

/// Holds the pushes to single registrations that wait for a retry, for the rate
/// limit or for a free request of their provider. Each destination has its own
/// order, so that none delays another. Pure.
class retry_queue {
public:
  /// So a device that is throttled cannot displace the pushes of others.
  static constexpr std::size_t per_device_max = 100;

  explicit retry_queue(std::size_t bytes_max = 32 << 20)
      : bytes_max_(bytes_max) {
    // nop
  }

  /// Adds `x`. Of two pushes for one registration and chat, only the newer one
  /// stays, unless one of them is a mention. Returns the pushes that had to
  /// make room: the oldest of that registration, or of all. Those that go first
  /// are safe while they take at most half of the memory.
  /// Shape: `x` names a registration and has one message.
  std::vector<chat_push> add(chat_push x, std::int64_t due_ms);

  /// Removes the waiting pushes that `x` makes useless if it starts now, and
  /// lets `x` cover their messages.
  void replace_with(chat_push& x);

  /// Returns when the waiting push is due whose place `x` would take.
  std::optional<std::int64_t> due_of(const chat_push& x) const;

  /// True if a due push to the same destination is ahead of a new push `x`.
  bool has_due_before(const chat_push& x, std::int64_t now_ms) const;

  /// Says whether a push to a destination can start.
  using room_fun
    = std::function<bool(const push_destination&, bool goes_first)>;

  /// Says whether a destination has many free requests.
  using spare_fun = std::function<bool(const push_destination&)>;

  /// Removes a due push that can start. The destinations take turns. A push
  /// passes those of `busy` users only if it cannot take their last request.
  std::optional<chat_push> take_due(std::int64_t now_ms,
                                    const room_fun& has_room,
                                    const busy_users& busy = {},
                                    const spare_fun& has_spare = {});

  /// Returns for how long the oldest due push of a provider has waited.
  std::int64_t late_ms(push_provider of, std::int64_t now_ms) const;

  /// The same, without the pushes of the user who has waited longest.
  std::int64_t shared_late_ms(push_provider of, std::int64_t now_ms) const;

  std::size_t bytes() const {
    return first_.bytes + others_.bytes;
  }

private:
  struct entry;
  using place = std::list<entry>::iterator;
  using timetable = std::multimap<std::int64_t, place>;
  using key = std::tuple<std::string, std::string, channel_key, bool>;

  struct entry {
    chat_push push;
    timetable::iterator due = {};
  };

  /// The pushes that go first, or the others. The one added first is first.
  struct kind {
    std::list<entry> all = {};
    std::size_t bytes = 0;
  };

  /// The pushes to one destination.
  struct lane {
    timetable first = {};
    timetable others = {};
    push_turns turns = {};

    timetable& times_of(const chat_push& x) {
      return x.goes_first() ? first : others;
    }
  };

  static key key_of(const chat_push& x) {
    return {x.device, x.uid, x.channel, x.all.front().is_mention()};
  }

  static bool has_due(const timetable& x, std::int64_t now_ms) {
    return !x.empty() && x.begin()->first <= now_ms;
  }

  static std::optional<place> first_ready(const timetable& x,
                                          std::int64_t now_ms,
                                          const busy_users& busy,
                                          bool may_pass);

  kind& kind_of(const chat_push& x) {
    return x.goes_first() ? first_ : others_;
  }

  const entry* oldest_due(push_provider of, std::int64_t now_ms,
                          std::string_view without_uid) const;
  void cover(chat_push& x, const key& older_key);
  chat_push remove(place x);
  std::optional<place> excess_of(const std::string& device) const;

  std::size_t bytes_max_;
  kind first_;
  kind others_;
  std::map<key, place> by_key_;
  /// No lane is empty.
  std::map<push_destination, lane> lanes_;
  push_destination last_taken_;
};

} // namespace jindou::actors::device_push
