#include "messages/chat/history/retention.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/options.hpp"

namespace jindou {

retention_policy policy_of(const option_values& x) {
  auto age = std::chrono::ceil<std::chrono::seconds>(x.retention.max_age);
  return {static_cast<std::uint32_t>(age.count()), x.retention.max_count};
}

std::string policy_name(const channel_key& of) {
  return std::string{policy_prefix} + std::to_string(of.type) + "/" + of.id;
}

std::string policy_value(const std::optional<retention_policy>& x) {
  if (!x)
    return {};
  byte_vector res;
  append_le(res, x->age_s_max);
  append_le(res, x->count_max);
  return std::string{as_text(res)};
}

std::optional<retention_policy> policy_in(std::string_view value) {
  le_reader in{as_bytes(value)};
  retention_policy res{in.number<std::uint32_t>(), in.number<std::uint32_t>()};
  return in.done() ? std::optional{res} : std::nullopt;
}

} // namespace jindou
