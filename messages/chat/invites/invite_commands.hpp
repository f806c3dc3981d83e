#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/invites/invite_tables.hpp"
#include "messages/log/commands/traits.hpp"

#include <string>

/// The commands of invitation links. They need feature level 10. `by` and the
/// maker of a link are as `by` in `social_commands.hpp`.
namespace jindou::command {

/// Adds a link, and deletes those of the group that have ended.
/// Errors: those of `may_invite`, and `too_large` if the group has too many.
struct invite_put {
  channel_key channel;
  std::string by;
  std::string secret;
  std::string tenant = {};
  /// Units: ms since 1970.
  std::uint64_t expires_at = 0;
  bool needs_approval = false;

  static constexpr traits declared{
    .code = op{84},
    .level = 10,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.by).name(x.secret).name(x.tenant);
    f.number(x.expires_at).flag(x.needs_approval);
  }

  bool operator==(const invite_put&) const = default;
};

/// Deletes a link and its waiting requests.
/// Errors: those of `may_invite`.
struct invite_drop {
  channel_key channel;
  std::string by;
  std::string secret;

  static constexpr traits declared{
    .code = op{85},
    .level = 10,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.by).name(x.secret);
  }

  bool operator==(const invite_drop&) const = default;
};

/// Adds a user who has a link that needs no approval. The proposer checks the
/// tenant, because that is an option.
/// Errors: `not_found` if the group has no such link, and those of `may_enter`.
struct invite_join {
  channel_key channel;
  std::string uid;
  std::string secret;

  static constexpr traits declared{
    .code = op{86},
    .level = 10,
    .notifies = notifies::channel,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.uid).name(x.secret);
  }

  bool operator==(const invite_join&) const = default;
};

/// Stores the request of a user who has a link that needs approval.
/// Errors: those of `invite_join`, and `too_large` if too many requests wait.
struct join_request_put {
  channel_key channel;
  std::string uid;
  std::string secret;

  static constexpr traits declared{
    .code = op{87},
    .level = 10,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.uid).name(x.secret);
  }

  bool operator==(const join_request_put&) const = default;
};

/// Adds the user who has asked to join, or declines the request.
/// Errors: those of `may_invite`, `not_found` if no such request waits, and for
///         an approval those of `may_enter`.
struct join_request_end {
  channel_key channel;
  std::string by;
  std::string uid;
  bool approved = false;

  static constexpr traits declared{
    .code = op{88},
    .level = 10,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.by).name(x.uid).flag(x.approved);
  }

  bool operator==(const join_request_end&) const = default;
};

} // namespace jindou::command
