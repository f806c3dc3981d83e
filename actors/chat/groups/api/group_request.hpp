#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/groups/fetch_group.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace jindou {
struct option_values;
} // namespace jindou

/// The requests of /channel/set, /channel/settings and /channel/describe. Pure.
namespace jindou::actors::http {

/// A change of a group. A field without a value stays as it is.
struct group_request {
  /// It is sorted, and has each uid once.
  using list = std::optional<std::vector<std::string>>;

  channel_key channel;
  command::profile_change profile = {};
  list members = {};
  list admins = {};
  /// "" takes the role away.
  std::optional<std::string> owner = {};
  list observers = {};
  list staff = {};
  std::optional<std::string> labels = {};
  keyed::chosen_rules rules = {};
  /// The `group_flags` to turn on, and to turn off.
  std::uint32_t flags_on = 0;
  std::uint32_t flags_off = 0;
  std::optional<std::uint32_t> slow_seconds = {};
  /// The user who changes the settings, or "" for the back end.
  std::string by = {};
  /// True for /channel/settings, which creates no group. It can still freeze,
  /// label or close a disbanded one.
  bool has_only_settings = false;
  bool unread = false;
  bool alert_again = false;
  std::optional<std::uint64_t> expected_version = {};
  /// The call only says whether it would change the group.
  bool is_dry_run = false;
};

/// POST /channel/set.
group_request parse_group_request(json_fields& x);

/// POST /channel/settings. The action fills in `by`.
group_request parse_group_settings(json_fields& x);

/// Returns an error if the options forbid one of the flags `on` for a channel.
std::optional<api_error> objection_to_flags(const option_values& options,
                                            const channel_key& channel,
                                            std::uint32_t on);

/// POST /channel/describe.
fetch_group parse_group_page(json_fields& x);

} // namespace jindou::actors::http
