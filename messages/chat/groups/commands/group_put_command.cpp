#include "messages/chat/groups/commands/group_put_command.hpp"

#include "messages/catalog/command.hpp"

#include <utility>

namespace jindou::command {

result<group_put> with_steps(group_put x, std::span<const any> steps) {
  for (const auto& one : steps)
    if (const auto e = encode(one, x.steps.emplace_back().record);
        e != errc::none)
      return e;
  byte_vector whole;
  if (const auto e = encode(x, whole); e != errc::none)
    return e;
  return x;
}

sequence steps_of(const group_put& x) {
  sequence res;
  res.reserve(x.steps.size());
  for (const auto& one : x.steps) {
    auto step = decode(one.record);
    if (!step || std::holds_alternative<group_put>(*step))
      return {};
    res.push_back(*std::move(step));
  }
  return res;
}

} // namespace jindou::command
