#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/log/commands/command.hpp"
#include "messages/log/queries/fetch_group.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// The requests of /channel/set and /channel/describe. Pure.
namespace jindou::actors::http {

/// A setting that is one of the `channel_flags`.
struct group_switch {
  /// The field of the request and of the response.
  std::string_view name;
  std::uint32_t flag = 0;
  /// Returns the command that turns it on or off.
  command::any (*put)(const channel_key& group, bool on) = nullptr;
};

/// The other settings are the `named_group_rules`.
std::span<const group_switch> group_switches();

/// POST /channel/set. A field without a value stays as it is.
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
  /// The flags of the `group_switches` to turn on, and to turn off.
  std::uint32_t flags_on = 0;
  std::uint32_t flags_off = 0;
  bool unread = false;
  bool alert_again = false;
  std::optional<std::uint64_t> expected_version = {};
  /// The call only says whether it would change the group.
  bool is_dry_run = false;
};

group_request parse_group_request(json_fields& x);

/// POST /channel/describe.
fetch_group parse_group_page(json_fields& x);

} // namespace jindou::actors::http
