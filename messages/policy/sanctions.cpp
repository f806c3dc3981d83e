#include "messages/policy/sanctions.hpp"

#include <array>
#include <utility>

namespace jindou::policy {

sanction_effect effect_on(imposed_sanction x, occasion when) {
  using enum sanction_effect;
  using row = std::array<sanction_effect, 6>;
  // clang-format off
  static constexpr std::array<row, 7> effects{{
    // ban     mute      silence   bar       removal   decline
    {holds,    holds,    holds,    holds,    holds,    holds},    // erasure
    {ends,     ends,     ends,     ends,     ends,     ends},     // keep_ban 0
    {holds,    holds,    holds,    prevents, ends,     ends},     // addition
    {holds,    holds,    prevents, prevents, prevents, prevents}, // own entry
    {holds,    holds,    prevents, prevents, holds,    holds},    // profile
    {prevents, prevents, ends,     ends,     ends,     ends},     // admin undo
    {ends,     ends,     ends,     ends,     ends,     ends},     // back end
  }};
  // clang-format on
  // An administrator undoes a removal or a decline by an addition.
  if (when == occasion::undo_by_administrator && x.by_back_end
      && (x.kind == sanction::silence || x.kind == sanction::bar))
    return prevents;
  return effects.at(std::to_underlying(when)).at(std::to_underlying(x.kind));
}

} // namespace jindou::policy
