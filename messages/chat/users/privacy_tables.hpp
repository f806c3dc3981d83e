#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

/// The feature tables that protect users from other users. A block needs none,
/// because it is an entry in the user's deny list.
namespace jindou::keyed {

/// A group to which no other user may add `uid`.
struct blocked_group_row {
  std::string uid;
  channel_key channel;

  static constexpr declaration declared{
    .id = feature_table(26),
    .name = "blocked_group",
    .key_columns = 3,
    .owned_by = owner::user,
    .level = fourth_feature_level,
    .rows_per_owner_max = 1'000,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
  }
};

/// The privacy settings that only their user can read.
struct privacy_row {
  std::string uid;
  /// True if the user's read marks raise only the `delivered_seq` of receipts.
  bool hide_read_marks = false;

  static constexpr declaration declared{
    .id = feature_table(27),
    .name = "privacy",
    .key_columns = 1,
    .owned_by = owner::user,
    .level = fourth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"hide_read_marks"}, x.hide_read_marks);
  }
};

/// A user whom `uid` has contacted without an earlier chat. All rows of a user
/// have the same day. Only `contacts_charge` writes them.
struct new_contact_row {
  std::string uid;
  std::string peer;
  /// Units: days since 1970, in UTC.
  std::uint64_t day = 0;

  static constexpr declaration declared{
    .id = feature_table(28),
    .name = "new_contact",
    .key_columns = 2,
    .owned_by = owner::user,
    .level = fourth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"peer", content::other_uid}, x.peer);
    f({"day"}, x.day);
  }
};

/// Who may add `uid` to groups. It is not in `privacy_row`, because that table
/// has a released format.
struct invitation_rule_row {
  std::string uid;
  /// True if only the users to whom `uid` has written may do so.
  bool only_contacts_add = false;

  static constexpr declaration declared{
    .id = feature_table(49),
    .name = "invitation_rule",
    .key_columns = 1,
    .owned_by = owner::user,
    .level = fifth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"only_contacts_add"}, x.only_contacts_add);
  }
};

/// A group to which `uid` has added `peer`, who had never written to `uid`. All
/// rows of a user have the same day. Only `invitations_charge` writes them.
struct invitation_row {
  std::string uid;
  std::string peer;
  channel_key channel;
  /// Units: days since 1970, in UTC.
  std::uint64_t day = 0;

  static constexpr declaration declared{
    .id = feature_table(50),
    .name = "invitation",
    .key_columns = 4,
    .owned_by = owner::user,
    .level = fifth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"peer", content::other_uid}, x.peer);
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"day"}, x.day);
  }
};

} // namespace jindou::keyed
