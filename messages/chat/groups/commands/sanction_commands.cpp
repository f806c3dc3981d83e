#include "messages/chat/groups/commands/sanction_commands.hpp"

#include "messages/catalog/command.hpp"

#include <algorithm>

namespace jindou::command {

namespace {

/// `Any` is `any`, with or without `const`.
template <class Any>
auto added_list_of(Any& x) -> decltype(&std::get<group_add>(x).uids) {
  if (auto* add = std::get_if<members_add>(&x))
    return add->list == list::subscriber ? &add->uids : nullptr;
  if (auto* add = std::get_if<members_assign>(&x))
    return &add->uids;
  if (auto* add = std::get_if<group_add>(&x))
    return &add->uids;
  auto* add = std::get_if<observers_add>(&x);
  return add != nullptr ? &add->uids : nullptr;
}

} // namespace

std::span<const std::string> users_added_by(const any& x) {
  const auto* res = added_list_of(x);
  return res != nullptr ? *res : std::span<const std::string>{};
}

void skip_in_addition(any& x, std::span<const std::string> sorted_uids) {
  if (auto* all = added_list_of(x))
    std::erase_if(*all, [sorted_uids](const std::string& uid) {
      return std::ranges::binary_search(sorted_uids, uid);
    });
}

} // namespace jindou::command
