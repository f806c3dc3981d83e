#pragma once

#include "storage/state/rules/rule_context.hpp"

#include <optional>

namespace jindou::storage {

/// Applies the commands that change the rows of feature tables.
class table_rules : public rule_context {
public:
  using rule_context::rule_context;

  result<void> on(const command::table_put& x);
  result<void> on(const command::table_drop& x);
  result<void> on(const command::upload_charge& x);
  result<void> on(const command::upload_refund& x);
  result<void> on(const command::contacts_charge& x);
  result<void> on(const command::invitations_charge& x);

private:
  const keyed::description* table_at_level(std::uint8_t id) const;
  result<void> add(const keyed::description& to, row_values row);
  void store(const keyed::description& in, row_values row);
  result<void> after_drop(const keyed::description& in, const row_values& row);
};

} // namespace jindou::storage
