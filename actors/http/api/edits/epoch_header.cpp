#include "actors/http/api/edits/epoch_header.hpp"

#include "actors/http/api/call_barriers.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/store_calls.hpp"
#include "messages/raft/cluster.hpp"

#include <string>

namespace jindou::actors::http {

namespace {

/// False if a barrier in group 0 would probably wait for an election.
bool control_group_responds(const http_call& call) {
  return !in_cluster(call)
         || call.options.node.slots->cache_validity->has_read_lease(0);
}

} // namespace

waiting<result<content_epoch>> read_epoch(http_call& call) {
  if (call.epoch)
    co_return content_epoch{*call.epoch};
  // A member that has just joined may not have applied the restore's entry.
  auto all = co_await read_control(call);
  if (!all)
    co_return all.error();
  auto stored = all->find(std::string{content_epoch_name});
  call.epoch = stored == all->end() ? 0 : decimal_in(stored->second);
  if (!call.epoch)
    co_return errc::corrupt;
  co_return content_epoch{*call.epoch};
}

waiting<http_answer> answer_with_epoch(http_handler handler, http_call& call) {
  if (!call.epoch && control_group_responds(call)) {
    static_cast<void>(co_await read_epoch(call));
    call.renew_deadline();
  }
  auto answer = co_await handler(call);
  answer.content_epoch = call.epoch;
  co_return answer;
}

} // namespace jindou::actors::http
