#pragma once

#include "messages/chat/groups/social_rules.hpp"
#include "storage/state/rules/rule_context.hpp"

#include <concepts>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::storage {

class applying;

/// Applies the commands of `social_commands.hpp`, and keeps the roles of a
/// group consistent with its members.
class social_rules : public rule_context {
public:
  /// `lists` applies the same entry, and changes records and lists for it.
  social_rules(state& in, const record::head& head, command::applied& res,
               applying& lists)
      : rule_context(in, head, res), lists_(lists) {
    // nop
  }

  result<void> on(const command::profile_put& x);
  result<void> on(const command::group_create& x);
  result<void> on(const command::group_add& x);
  result<void> on(const command::group_remove& x);
  result<void> on(const command::role_put& x);
  result<void> on(const command::settings_put& x);
  result<void> on(const command::draft_put& change);
  result<void> on(const command::flag_put& x);
  result<void> on(const command::block_put& x);
  result<void> on(const command::removal_keep& x);
  result<void> on(const command::group_silence& x);
  result<void> on(const command::group_settings& x);
  result<void> on(const command::group_rules_put& x);
  template <class Command>
    requires std::same_as<Command, command::group_freeze>
             || std::same_as<Command, command::finality_put>
  result<void> on(const Command& x);
  result<void> on(const command::flags_put& x);
  result<void> on(const command::send_ban_put& x);
  result<void> on(const command::labels_put& x);
  result<void> on(const command::group_disband& x);

  /// Call this after every command. If that has changed the record or the lists
  /// of a group, former members then lose their roles, and another member
  /// can succeed the owner. A disbanded group has no roles.
  result<void> review_roles();

private:
  friend class join_rules;

  using uid_list = std::vector<std::string>;

  result<errc> check_profile_rights(const command::profile_put& x);
  result<bool> store_profile(const command::profile_put& x);
  result<void> store_draft_reply(const command::draft_put& x);
  result<errc> check_creation(const command::group_create& x);
  result<bool> may_create_more(const command::group_create& x);
  result<uid_list> select_members(const channel_key& of, uid_list uids,
                                  bool subscribed);
  result<errc> check_removal(const command::group_remove& x,
                             const member_facts& by);
  result<void> store_role(const command::role_put& x,
                          const member_facts& group);
  void begin_roles(const channel_key& key, const member_facts& group);
  result<void> drop_former_roles(const channel_key& key,
                                 const member_facts& group);
  result<void> choose_owner(const channel_key& of, chan_t chan_no);
  result<void> add_event(keyed::channel_event_row x, const uid_list& uids);
  bool has_group_controls() const;
  bool has_kept_removals() const;
  result<member_facts> rights_of(const channel_key& in, std::string_view uid);
  result<void> note_removed(const channel_key& from, const std::string& by,
                            const uid_list& uids);
  result<void> store_flags(const channel_key& of, std::uint32_t flags,
                           const std::string& by);
  result<void> store_silence(const command::group_silence& x,
                             const member_facts& group);
  result<std::string> take_successor(const channel_key& of, chan_t chan_no);

  applying& lists_;
};

} // namespace jindou::storage
