#pragma once

#include "storage/chat/groups/rules/apply_social.hpp"

#include <string>
#include <vector>

namespace jindou::storage {

/// Applies the commands with which users join a group by themselves, and the
/// back end's removals, which bar them.
class join_rules : public rule_context {
public:
  /// `lists` applies the same entry.
  join_rules(state& in, const record::head& head, command::applied& res,
             applying& lists)
      : rule_context(in, head, res), lists_(lists) {
    // nop
  }

  result<void> on(const command::group_join& x);
  result<void> on(const command::members_remove& x);
  result<void> on(const command::invite_put& x);
  result<void> on(const command::invite_drop& x);
  result<void> on(const command::invite_join& x);
  result<void> on(const command::join_request_put& x);
  result<void> on(const command::join_request_end& x);

private:
  using uid_list = std::vector<std::string>;

  result<void> admit(const channel_key& to, const std::string& uid,
                     const std::string& by);
  result<void> notify_administrators(const channel_key& of);
  result<uid_list> barred_by(const command::members_remove& x,
                             const member_facts& group);

  applying& lists_;
  social_rules social_{state_, head_, res_, lists_};
};

/// Notes whether a user has entered or left a group by themselves, and ends the
/// user's request to join. It does nothing below feature level 10.
void note_move(state& in, const channel_key& group, const std::string& uid,
               bool is_own);

/// Deletes the links of a group that have ended, so that none works again.
/// Shape: the Raft group has feature level 10.
result<void> drop_ended_links(state& in, const channel_key& group,
                              std::uint64_t now);

} // namespace jindou::storage
