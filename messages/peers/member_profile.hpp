#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/little_endian.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace jindou {

/// What a member reports to its peers about its own set-up. It never contains a
/// secret. Members before feature level 3 have no profile.
struct member_profile {
  /// Longer lists and texts are truncated, so that a profile stays small.
  static constexpr std::size_t options_max = 128, text_bytes_max = 255;

  /// An option that must have the same value on all members.
  struct option {
    std::string name;
    /// The value as logs may show it. Of a URL, this is only the host.
    std::string shown;
    /// A hash of the value without its secrets.
    std::uint64_t digest = 0;

    bool operator==(const option&) const = default;
  };

  std::vector<option> options = {};
  /// One bit for each webhook that the member sends for the groups that it
  /// leads, and one for each of them that cannot reach the back end.
  std::uint8_t webhooks = 0, failing_webhooks = 0;
  /// Why the member could not rejoin the cluster after a restart, or "".
  std::string restart_problem = {};
  /// Why a restarted peer could not connect to this member, or "".
  std::string link_problem = {};
  /// The member itself if it has `backup.url`. Otherwise a silent member that
  /// had it, or 0. Members before feature level 10 skip these two fields.
  node_id offsite_node = 0;
  /// The off-site copy of that member has all data up to this time, or it is 0.
  /// Units: ms since 1970.
  std::uint64_t offsite_until_ms = 0;

  bool operator==(const member_profile&) const = default;
};

/// Null if the profile is not known.
using member_profile_ptr = std::shared_ptr<const member_profile>;

/// Returns a positive number if `x` can deliver more webhooks than `other`, and
/// a negative one if it can deliver fewer. Returns 0 if a profile is unknown.
int compare_webhooks(const member_profile_ptr& x,
                     const member_profile_ptr& other);

/// Appends `x` to `out`.
void encode(const member_profile& x, byte_vector& out);

/// Reads what `encode` has written. Returns null if the bytes are malformed.
member_profile_ptr decode_member_profile(le_reader& in);

} // namespace jindou
