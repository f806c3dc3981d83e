#pragma once

#include "storage/state/rules/rule_context.hpp"

#include <optional>

namespace jindou::storage {

/// Applies the commands that file, close and delete reports.
class report_rules : public rule_context {
public:
  using rule_context::rule_context;

  result<void> on(const command::report_put& x);
  result<void> on(const command::report_file& x);
  result<void> on(const command::report_erase& x);
  result<void> on(const command::report_close& x);
  result<void> on(const command::report_expire& x);

private:
  result<bool> charge(const command::report_put& x);
  result<bool> keeps_evidence(const command::report_put& x);
  result<void> open(const command::report_put& x,
                    const std::optional<keyed::report_row>& old);
  result<std::string> notes_after(const command::report_close& x);
  result<void> store_notes(const std::string& id, const std::string& text);
  void list(const keyed::report_row& x);
  void unlist(const keyed::report_row& x);
};

} // namespace jindou::storage
