#include "actors/http/api/v3/left_out_fields.hpp"

#include <algorithm>
#include <array>

namespace jindou::actors::http {

void need_no_left_out_field(json_fields& x) {
  constexpr auto left_out = std::to_array<std::string_view>(
    {"thread_root_message_id", "agent_routing", "member_specs",
     "agent_group_policy", "wake_uids", "wake_all"});
  for (const auto name : x.filled_names())
    if (std::ranges::count(left_out, name) != 0)
      x.refuse_if(true, "field " + std::string{name}
                          + " is not supported: jindou has no thread channels "
                            "and no agent groups");
}

} // namespace jindou::actors::http
