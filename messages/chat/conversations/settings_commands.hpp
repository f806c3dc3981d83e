#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"

#include <optional>
#include <string>

/// The commands that change a user's settings for a chat.
namespace jindou::command {

/// Changes a user's settings for a chat. Those without a value stay.
/// Errors: `too_large` if the user has settings for too many chats.
struct settings_put {
  std::string uid;
  channel_key channel;
  std::optional<bool> mute = {};
  std::optional<bool> stick = {};
  std::optional<std::string> draft = {};

  static constexpr traits declared{
    .code = op{33},
    .level = 3,
    .erased = erased::if_rejected,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid).channel(x.channel);
    f.maybe(x.mute).maybe(x.stick).maybe(x.draft);
  }

  bool operator==(const settings_put&) const = default;
};

/// Like `settings_put`, with the message that its draft answers. The next draft
/// that comes without this command answers none.
struct draft_put {
  settings_put settings;
  message_seq reply_seq = 0;

  static constexpr traits declared{
    .code = op{67},
    .level = 6,
    .erased = erased::if_rejected,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    settings_put::fields(x.settings, f);
    f.number(x.reply_seq);
  }

  bool operator==(const draft_put&) const = default;
};

} // namespace jindou::command
