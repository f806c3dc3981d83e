#pragma once

#include "messages/catalog/command.hpp"
#include "messages/raft/feature_level.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <variant>

/// Finds what a command has declared, by its code.
namespace jindou::command {

template <class... Commands>
constexpr auto traits_in(const std::variant<Commands...>*) {
  return std::array{Commands::declared...};
}

/// In the order of the codes.
constexpr auto all_traits = traits_in(static_cast<const any*>(nullptr));

/// The last command of each level that a release has, from the first level on.
constexpr std::array last_op_of_released_level{
  log_trim::declared.code,         control_drop::declared.code,
  reaction_drop::declared.code,    push_drop::declared.code,
  push_options_put::declared.code, draft_put::declared.code,
  group_erase_end::declared.code,  members_assign::declared.code,
  finality_put::declared.code,     poll_close::declared.code};

/// Returns what a command declares. Any unknown code but 0 needs the newest
/// level, because no release has it.
constexpr traits traits_of(op code) {
  const auto number = static_cast<std::size_t>(code);
  if (number != 0 && number <= all_traits.size())
    return all_traits[number - 1];
  return {.code = code,
          .level = number == 0 ? first_feature_level : newest_feature_level,
          .revokes = revokes::no,
          .is_essential = number == 0};
}

/// True if each command has its place and the level that follows from its code.
consteval bool traits_fit_releases() {
  std::size_t number = 0;
  for (const auto& x : all_traits) {
    auto level = first_feature_level;
    for (auto last : last_op_of_released_level)
      level += x.code > last ? 1 : 0;
    if (static_cast<std::size_t>(x.code) != ++number || x.level != level
        || level > newest_feature_level)
      return false;
  }
  return true;
}

static_assert(std::ranges::count(all_traits, revokes::unstated,
                                 &traits::revokes)
                == 0,
              "each command must say whether it can take a right away");
static_assert(traits_fit_releases(),
              "`any` follows the order of the codes, and a new command needs a "
              "feature level that no release has");

} // namespace jindou::command
