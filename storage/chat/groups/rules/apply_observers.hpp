#pragma once

#include "messages/chat/conversations/alert_tables.hpp"
#include "storage/state/rules/rule_context.hpp"

#include <span>
#include <string>
#include <vector>

namespace jindou::storage {

class announcements;
class applying;

/// Applies the commands of `observer_commands.hpp`. A change that concerns only
/// observers leaves no notice and no position that a member could see. To the
/// other members, a move between both lists is a plain join or removal.
class observer_rules : public rule_context {
public:
  /// `lists` applies the same entry.
  observer_rules(state& in, const record::head& head, command::applied& res,
                 applying& lists)
      : rule_context(in, head, res), lists_(lists) {
    // nop
  }

  result<void> on(const command::observers_add& x);
  result<void> on(const command::observers_remove& x);
  result<void> on(const command::alerts_put& x);
  result<void> on(const command::members_assign& x);

  /// Call it after `uid` has entered a list and got its join position. A new
  /// subscriber is no observer any more, and gets its earlier position back.
  result<void> promote(channel& in, command::list list, const std::string& uid);

  /// Removes the observers among `uids`. The caller closes the list change.
  result<void> remove(channel& from, std::span<const std::string> uids);

private:
  result<channel*> find_group(const channel_key& key);
  result<void> announce(announcements& by, const std::string& uid,
                        keyed::announced_by cause) const;
  result<bool> add(channel& to, const std::string& uid);
  result<void> drop_row(channel& from, const std::string& uid);

  applying& lists_;
};

} // namespace jindou::storage
