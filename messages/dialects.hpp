#pragma once

#include "messages/options.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <utility>

namespace jindou {

/// Whose rules a node follows where the three servers differ.
enum class dialect : std::uint8_t { jindou, v2, v3 };

#define JINDOU_DIALECT_RULES(heading)

/// A row of `messages/dialects.def`.
enum class dialect_rule : std::uint8_t {
#define JINDOU_DIALECT_RULE(name, ...) name,
#include "messages/dialects.def"
#undef JINDOU_DIALECT_RULE
};

/// Says for each rule which dialects have it.
inline constexpr std::array dialect_columns{
#define JINDOU_DIALECT_RULE(name, jindou, v2, v3, ...)                         \
  std::array{jindou, v2, v3},
#include "messages/dialects.def"
#undef JINDOU_DIALECT_RULE
};

#undef JINDOU_DIALECT_RULES

/// Returns the dialect of a node with these options.
inline dialect dialect_of(const option_values& x) {
  if (x.node.v3_rules)
    return dialect::v3;
  return x.node.v2_rules ? dialect::v2 : dialect::jindou;
}

/// True if the dialect has the rule.
constexpr bool has_rule(dialect x, dialect_rule rule) {
  return dialect_columns[std::to_underlying(rule)][std::to_underlying(x)] != 0;
}

/// True if a node with these options has the rule.
inline bool has_rule(const option_values& x, dialect_rule rule) {
  return has_rule(dialect_of(x), rule);
}

} // namespace jindou
