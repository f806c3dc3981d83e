#pragma once

#include <cstdint>
#include <random>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::bench {

/// A one-to-one chat of the users `first` and `last`, or a group of all users
/// from `first` to `last`.
struct chat_room {
  std::uint32_t first = 0;
  std::uint32_t last = 0;
  bool group = false;
};

struct chat_event {
  enum class kind { message, typing, history, login, watch };

  kind what = kind::message;
  std::uint32_t user = 0;
  chat_room room; // unused by a login

  /// The other user of a one-to-one chat.
  std::uint32_t peer() const {
    return user == room.first ? room.last : room.first;
  }
};

std::string chat_uid(std::uint32_t user);

/// Reads the number behind the first letter.
std::uint32_t number_in(std::string_view name);

/// The channel id, as the user of the event names it.
std::string channel_of(const chat_event& e);

/// The start of a JSON object that names the channel.
std::string channel_fields(std::string_view id, std::string_view type);
std::string channel_fields(const chat_event& e);

/// The payload of a typing notice, or of the message with a client number.
std::string payload_of(std::string_view number, bool typing);

/// The command with which a user watches the next 20 members of a group.
std::string watch_payload(const chat_event& e);

/// The users of a chat service and what they do. The same seed gives the same
/// events. docs/design/benchmarks.md explains the numbers.
class chat_mix {
public:
  /// `online` is a multiple of 100. One more user for every ten is offline.
  chat_mix(std::uint32_t online, std::uint64_t seed);

  static bool is_online(std::uint32_t user) {
    return user % 11 != 10;
  }

  /// The position of an online user among the online users.
  static std::uint32_t seat_of(std::uint32_t user) {
    return user - user / 11;
  }

  /// The online users who must receive a message or a typing notice.
  static std::vector<std::uint32_t> receivers(const chat_event& e);

  std::uint32_t users() const {
    return users_;
  }

  /// One message for each chat and group.
  std::vector<chat_event> first_messages();

  /// The event in which a user begins to watch others in its group of 100.
  chat_event watch_of(std::uint32_t user) const {
    return {chat_event::kind::watch, user, group_of(user, 100)};
  }

  chat_event next();

  /// A stored message in one of the active one-to-one chats.
  chat_event one_to_one() {
    return in_room(chat_event::kind::message, active_chat());
  }

  /// Seconds until the next event, at `rate` stored messages per second.
  double pause(double rate);

private:
  std::uint32_t below(std::size_t limit);
  chat_room group_of(std::uint32_t user, std::uint32_t size) const;
  chat_room chat(std::uint32_t number) const;
  chat_room active_chat();
  chat_room any_room();
  chat_event in_room(chat_event::kind what, chat_room room);

  std::uint32_t users_;
  std::mt19937_64 random_;
  std::vector<chat_room> active_;
  std::uint32_t logins_ = 0;
};

/// Finds the highest rate that passes a test. It doubles the rate until one
/// fails, and then halves the interval.
struct rate_search {
  std::uint64_t passed = 0; // the highest; 0 if none has
  std::uint64_t failed = 0; // the lowest; 0 if none has

  void note(std::uint64_t rate, bool good) {
    (good ? passed : failed) = rate;
  }

  /// Returns 0 when the result is known within 5 %.
  std::uint64_t next() const {
    if (failed == 0)
      return 2 * passed;
    return failed - passed <= 1 + failed / 20 ? 0 : (passed + failed) / 2;
  }
};

} // namespace jindou::bench
