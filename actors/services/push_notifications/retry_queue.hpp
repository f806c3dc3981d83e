#pragma once

#include "actors/services/push_notifications/push_work.hpp"

#include <list>
#include <map>
#include <tuple>

namespace jindou::actors::device_push {

/// Holds the pushes to single registrations that wait for a retry, for the rate
/// limit or for a free request of their provider. Each provider has its own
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
  /// make room: the oldest of that registration, or of all.
  /// Shape: `x` names a registration and has one message.
  std::vector<chat_push> add(chat_push x, std::int64_t due_ms);

  /// Removes a waiting push that the newer `x` makes useless, and lets `x`
  /// cover its messages.
  void replace_with(chat_push& x);

  /// Moves at most `most` due pushes of one provider to `to`.
  void take_due(push_provider of, std::int64_t now_ms, std::size_t most,
                std::vector<chat_push>& to);

  std::size_t bytes() const {
    return bytes_;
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

  static key key_of(const chat_push& x) {
    return {x.device, x.uid, x.channel, x.all.front().is_mention()};
  }

  chat_push remove(place x);
  std::optional<place> excess_of(const std::string& device) const;

  std::size_t bytes_max_;
  std::size_t bytes_ = 0;
  /// The entry that was added first is first.
  std::list<entry> all_;
  std::map<key, place> by_key_;
  std::array<timetable, push_provider_names.size()> due_;
};

} // namespace jindou::actors::device_push
