#pragma once

#include "messages/chat/conversations/alert_tables.hpp"
#include "storage/state/rules/rule_context.hpp"

#include <map>
#include <span>
#include <string>

namespace jindou::storage {

class applying;

/// The announcements that the steps of a `group_put` leave for later.
struct deferred_alerts {
  /// `group_put::alerts_again`.
  bool again = false;
  std::map<std::string, keyed::announced_by> causes = {};

  /// Returns false if the user needs no unread chat, so nothing is deferred.
  bool defer(const std::string& uid, keyed::announced_by cause);
};

/// Applies the commands of `group_put_command.hpp`. The roles, the notes and
/// the version follow once, after all steps.
class group_put_rules : public rule_context {
public:
  /// `lists` applies the same entry.
  group_put_rules(state& in, const record::head& head, command::applied& res,
                  applying& lists)
      : rule_context(in, head, res), lists_(lists) {
    // nop
  }

  result<void> on(const command::group_put& x);
  result<void> on(const command::announcements_put& x);

private:
  result<errc> check(const command::group_put& x,
                     std::span<const command::any> steps);
  result<void> apply_steps(std::span<const command::any> steps,
                           deferred_alerts& alerts);
  result<void> store_due_alerts(const command::group_put& x,
                                const deferred_alerts& alerts);
  result<message_seq> first_position(const channel_key& group,
                                     const std::string& uid);

  applying& lists_;
};

/// Call it once when the entry `head` has changed a group. It does nothing
/// below feature level 9. It finds no channel, so a pointer to one stays valid.
result<void> raise_version(state& in, const record::head& head,
                           const channel_key& group);

} // namespace jindou::storage
