#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstdint>
#include <string>

/// The commands that store and erase users and their devices.
namespace jindou::command {

/// Makes a user record if it is missing.
struct user_put {
  std::string uid;
  std::string plugin_no;

  static constexpr traits declared{
    .code = op{7},
    .level = 1,
    .notifies = notifies::user,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid).name(x.plugin_no);
  }

  bool operator==(const user_put&) const = default;
};

/// Makes or overwrites the device record (uid, flag); makes the user, too.
struct device_put {
  std::string uid;
  std::uint8_t flag = 0;
  device_level level = device_level::slave;
  std::string token;

  static constexpr traits declared{
    .code = op{8},
    .level = 1,
    .notifies = notifies::user,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid).number(x.flag).up_to(x.level, device_level::master);
    f.value(x.token);
  }

  bool operator==(const device_put&) const = default;
};

/// Removes a user from the allow list of a channel, unless that would leave the
/// list empty. An empty allow list restricts nobody.
struct allowed_drop {
  channel_key channel;
  std::string uid;

  static constexpr traits declared{
    .code = op{27},
    .level = 3,
    .notifies = notifies::channel,
    .erased = erased::always,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.uid);
  }

  bool operator==(const allowed_drop&) const = default;
};

/// Deletes the record and the devices of a user.
struct user_drop {
  std::string uid;

  static constexpr traits declared{
    .code = op{22},
    .level = 2,
    .notifies = notifies::user,
    .erased = erased::always,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid);
  }

  bool operator==(const user_drop&) const = default;
};

/// Deletes the record of which message a user sent last to a channel.
struct sender_drop {
  channel_key channel;
  std::string uid;

  static constexpr traits declared{
    .code = op{23},
    .level = 2,
    .erased = erased::always,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.uid);
  }

  bool operator==(const sender_drop&) const = default;
};

} // namespace jindou::command
