#pragma once

#include "storage/state/rules/rule_context.hpp"

namespace jindou::storage {

/// Applies the command that stores the state of the webhook `msg.unread`.
class reminder_rules : public rule_context {
public:
  using rule_context::rule_context;

  result<void> on(const command::reminders_put& x);

private:
  result<void> check(const keyed::reminder_row& x, bool any_version);
  result<void> check_new(const keyed::reminder_row& x);
  result<void> replace(keyed::reminder_row x);
};

} // namespace jindou::storage
