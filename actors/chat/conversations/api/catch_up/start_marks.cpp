#include "actors/chat/conversations/api/catch_up/start_marks.hpp"

#include "messages/basics/little_endian.hpp"

#include <algorithm>

namespace jindou::actors::http {

namespace {

start_mark start_mark_in(node_id node, const named_value& x) {
  le_reader in{as_bytes(x.value)};
  const auto number = in.number<std::uint64_t>();
  return {node, number, in.number<std::uint64_t>()};
}

} // namespace

std::string start_mark::prefix_of(node_id node) {
  return "start/" + std::to_string(node) + '/';
}

start_mark start_mark::newest(node_id node,
                              std::span<const named_value> stored) {
  start_mark res{node};
  for (const auto& x : stored)
    if (const auto mark = start_mark_in(node, x); mark.number > res.number)
      res = mark;
  return res;
}

command::control_put start_mark::put() const {
  byte_vector value;
  append_le(value, number);
  append_le(value, process);
  return {prefix_of(node) + std::to_string(number % kept_max),
          std::string{as_text(value)}};
}

bool start_mark::is_lost(std::span<const named_value> stored) const {
  return number != 0 && std::ranges::none_of(stored, [this](const auto& x) {
           const auto mark = start_mark_in(node, x);
           return mark == *this || mark.number >= number + kept_max;
         });
}

} // namespace jindou::actors::http
