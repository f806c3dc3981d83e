#pragma once

#include "messages/basics/errc.hpp"

#include <cstdint>
#include <string_view>

namespace jindou {

/// Says which rule has rejected a request, where several rules share an `errc`.
/// The code that decides sets it. It is only for support: no client gets it,
/// and it does not travel between nodes.
enum class rejection_cause : std::uint8_t {
  /// The `errc` says enough.
  none,
  /// With `errc::not_allowed`: the group is read-only.
  read_only,
  /// With `errc::denied`: the sender is on the deny list of a group with roles.
  silenced,
  /// With `errc::send_banned`: a moderator has set the flag.
  muted,
  /// With `errc::banned`: the channel has the ban, and not the sender.
  channel_banned,
  /// With `errc::rate_limited`: the limit is that of the channel.
  channel_rate_limited,
  /// With `errc::not_allowed`: the sender only observes the group.
  observer,
  /// With `errc::not_allowed`: the receiver or the sender has a tenant, and the
  /// other one does not belong to it.
  other_tenant,
};

/// Returns the word of docs/operate/support.md, or "" for `none`.
constexpr std::string_view to_string(rejection_cause x) {
  switch (x) {
  case rejection_cause::none:
    break;
  case rejection_cause::read_only:
    return "read_only";
  case rejection_cause::silenced:
    return "silenced";
  case rejection_cause::muted:
    return "muted_by_moderator";
  case rejection_cause::channel_banned:
    return "channel_banned";
  case rejection_cause::channel_rate_limited:
    return "channel_rate_limited";
  case rejection_cause::observer:
    return "observer_only";
  case rejection_cause::other_tenant:
    return "other_tenant";
  }
  return {};
}

/// The result of a rule: what the client gets, and what support sees.
struct ruling {
  errc error = errc::none;
  rejection_cause cause = rejection_cause::none;

  friend bool operator==(const ruling&, const ruling&) = default;

  friend bool operator==(const ruling& x, errc e) {
    return x.error == e;
  }
};

} // namespace jindou
