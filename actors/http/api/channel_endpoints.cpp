#include "actors/http/api/answers.hpp"
#include "actors/http/api/endpoints.hpp"
#include "actors/http/api/node_calls.hpp"
#include "actors/http/api/orders.hpp"

namespace jindou::actors::http {

namespace {

/// Carries out an order that changes flags. Who is banned by them is thrown out
/// before the answer.
http_reply answer_flags(http_call& call, channel_order order,
                        std::uint32_t flags) {
  auto channel = order.channel;
  auto answer = co_await answer_order(call, std::move(order));
  if (answer.status != 200 || channel.type != channel_type::person
      || (flags & command::channel_flags::ban) == 0)
    co_return answer;
  end_sessions event;
  event.why = wire::reason::ban;
  auto e
    = co_await end_sessions_of(call, std::move(channel.id), std::move(event));
  co_return e == errc::none ? ok() : failure(e);
}

} // namespace

http_reply channel_put(http_call& call) {
  auto request = parse_channel(call.body);
  if (!request)
    co_return failure(request.error().text);
  auto order = channel_order_of(*request);
  co_return co_await answer_flags(call, std::move(order), request->flags);
}

http_reply channel_flags_put(http_call& call) {
  auto request = parse_channel_flags(call.body);
  if (!request)
    co_return failure(request.error().text);
  auto order = channel_order_of(*request);
  order.event = event_type::channel_update;
  co_return co_await answer_flags(call, std::move(order), request->flags);
}

http_reply channel_delete(http_call& call) {
  auto channel = parse_channel_delete(call.body);
  if (!channel)
    co_return failure(channel.error().text);
  auto order = delete_order(*channel);
  co_return co_await answer_order(call, std::move(order));
}

http_reply subscriber_add(http_call& call) {
  auto request = parse_subscriber_add(call.body);
  if (!request)
    co_return failure(request.error().text);
  auto order = subscriber_add_order(*request);
  co_return co_await answer_order(call, std::move(order));
}

http_reply subscriber_remove(http_call& call) {
  auto request = parse_subscriber_remove(call.body);
  if (!request)
    co_return failure(request.error().text);
  auto order = remove_order(*request, command::list::subscriber);
  co_return co_await answer_order(call, std::move(order));
}

http_reply subscriber_remove_all(http_call& call) {
  auto channel = parse_subscriber_remove_all(call.body);
  if (!channel)
    co_return failure(channel.error().text);
  auto order = clear_order(*channel, command::list::subscriber);
  co_return co_await answer_order(call, std::move(order));
}

} // namespace jindou::actors::http
