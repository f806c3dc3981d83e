#include "actors/http/api/edits/epoch_header.hpp"

#include "actors/http/api/request_fields.hpp"

#include <string>

namespace jindou::actors::http {

waiting<result<content_epoch>> read_epoch(http_call& call) {
  if (call.epoch)
    co_return content_epoch{*call.epoch};
  // A member that has just joined may not have applied the restore's entry.
  const fetch_control query;
  auto all = co_await call.read(query);
  if (!all)
    co_return all.error();
  auto stored = all->find(std::string{content_epoch_name});
  call.epoch = stored == all->end() ? 0 : decimal_in(stored->second);
  if (!call.epoch)
    co_return errc::corrupt;
  co_return content_epoch{*call.epoch};
}

waiting<http_answer> answer_with_epoch(http_handler handler, http_call& call) {
  if (!call.epoch && call.has_read_lease(data_owner::cluster())) {
    static_cast<void>(co_await read_epoch(call));
    call.renew_deadline();
  }
  auto answer = co_await handler(call);
  answer.content_epoch = call.epoch;
  co_return answer;
}

} // namespace jindou::actors::http
