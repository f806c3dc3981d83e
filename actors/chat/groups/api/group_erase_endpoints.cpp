#include "actors/chat/groups/group_erasure.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"

#include <string>
#include <utility>
#include <vector>

// The endpoints that start the erasure of a group and report its progress.

namespace jindou::actors::http {

namespace {

std::string parse_erased_group(json_fields& x) {
  auto key = read_channel(x);
  x.refuse_if(is_blank(key.id), "channel_id must not be empty");
  x.refuse_if(is_command_channel(key.id), "channel_id must not end in ____cmd");
  x.refuse_if(key.type != channel_type::group,
              "channel_type must be 2, because only a group can be erased");
  return std::move(key.id);
}

std::string_view state_of_erasure(const group_erasure_status& x) {
  if (x.job)
    return x.job->is_hiding() ? "hiding" : "erasing";
  return x.last.generation == 0 ? "none" : "done";
}

waiting<result<std::string>> group_erasure_json(http_call& call,
                                                std::string id) {
  CO_TRY(found, co_await read_group_erasure(call, id));
  json_object res;
  res.number("status", 200)
    .text("state", state_of_erasure(found))
    .number("generation", found.last.generation)
    .array("pending_nodes",
           found.job ? found.job->pending(call.options.node.data_holders())
                     : std::vector<node_id>{},
           [](node_id x) { return std::to_string(x); });
  if (found.last.generation == 0)
    co_return res.end();
  res.text("started_at", time_text(found.last.time));
  if (found.job && found.job->is_hiding())
    co_return res.end();
  // Another Raft group without a leader must not hide the state.
  if (const auto files = co_await count_files_of_erased(call, std::move(id)))
    res.number("files_pending", *files);
  co_return res.end();
}

/// It does not wait for the job, so that the jobs of many calls share one scan.
json_response erase_group(http_call& call, std::string id) {
  call.order = "erase the group " + id;
  const auto done = co_await start_group_erasure(call, id);
  if (!done && done.error() == errc::too_large)
    co_return api_error{429, "resource_exhausted",
                        "too many groups are being erased. Retry in a few "
                        "seconds"};
  CO_TRY(done);
  CO_TRY(res, co_await group_erasure_json(call, std::move(id)));
  co_return std::move(res);
}

} // namespace

std::span<const route> group_erase_routes() {
  static constexpr route rows[]{
    route::write("/channel/erase", steps<parse_erased_group, erase_group>)
      .coded(),
    route::read("/channel/erase_status",
                steps<parse_erased_group, group_erasure_json>)
      .coded(),
  };
  return rows;
}

} // namespace jindou::actors::http
