#pragma once

#include "storage/state/rules/rule_context.hpp"

namespace jindou::storage {

/// Applies the commands that add and delete push registrations.
class push_rules : public rule_context {
public:
  using rule_context::rule_context;

  result<void> on(const command::push_put& x);
  result<void> on(const command::push_options_put& x);
  result<void> on(const command::push_claim& x);
  result<void> on(const command::push_drop& x);

private:
  result<void> make_room(const keyed::push_registration_row& x);
  result<void> replace_options(const keyed::push_options_row& x);
};

} // namespace jindou::storage
