#pragma once

#include "messages/chat/imports/import_commands.hpp"
#include "storage/state/rules/rule_context.hpp"

namespace jindou::storage {

/// The rule that adds the history of a reversed chat to its imported part.
class import_rules : public rule_context {
public:
  using rule_context::rule_context;

  result<void> on(const command::import_extend& x);
};

} // namespace jindou::storage
