#include "actors/chat/push/api/push_requests.hpp"
#include "actors/chat/push/push_registrations.hpp"
#include "actors/chat/push/service/push_setup.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/try.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/rate_limits.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <utility>
#include <vector>

// The endpoints with which devices register for push notifications.

namespace jindou::actors::http {

namespace {

/// A provider is listed only if a device can register with it.
http_answer describe_push(const http_context& call) {
  const auto& setup = call.options.push;
  std::vector<std::string_view> names;
  std::string web_key;
  if (setup) {
    for (const auto x : setup->providers_on)
      names.push_back(to_string(x));
    web_key = setup->web_key;
  }
  return {200, json_object{}
                 .array("providers", names, json_text)
                 .text("web_key", web_key)
                 .end()};
}

result<void, api_error> need_provider(const http_call& call,
                                      const push_registration& x) {
  const auto& setup = call.options.push;
  if (!setup || std::ranges::count(setup->providers_on, x.provider) == 0)
    return api_error{403, "push_off",
                     std::string{"this node has no push provider "}.append(
                       to_string(x.provider))};
  if (x.provider == push_provider::webpush)
    if (const auto good = setup->web_hosts.check(x.token); !good)
      return invalid_request(std::string{"the endpoint "}.append(good.error()));
  if (!x.options.topic.empty()
      && std::ranges::count(setup->apns_topics, x.options.topic) == 0)
    return invalid_request("topic must be a bundle id from push.apns-topic");
  return {};
}

waiting<api_error> too_many_registrations(http_call& call, std::string uid) {
  using keyed::push_changes_row;
  call.options.counters->add(counter::push_registrations_rejected);
  api_error res{429, "resource_exhausted",
                "a user can change push registrations "
                  + std::to_string(rate_limits::push_registrations.amount)
                  + " times an hour"};
  auto query = keyed::query_rows(keyed::row_with<push_changes_row>(uid));
  auto found = co_await call.read_local(std::move(query));
  if (found && !found->empty()) {
    const auto since = keyed::take_row<push_changes_row>(found->front()).since;
    res.wait_ms = static_cast<std::int64_t>(since + push_changes_row::hour_ms)
                  - call.options.port->cluster_ms();
  }
  co_return res;
}

/// If this fails, the logout of any device with its flag ends the registration.
waiting<result<void>> name_push_device(http_call& call,
                                       keyed::push_device_row x) {
  CO_TRY(old, co_await call.find<keyed::push_device_row>(x.uid, x.id));
  if (!old || old->device_id != x.device_id)
    CO_TRY(co_await call.apply(keyed::put_row(x)));
  co_return result<void>{};
}

json_response register_device(http_call& call, register_request request) {
  auto& x = request.row;
  CO_TRY(need_provider(call, x));
  if (!request.has_device_flag && call.caller.is_user())
    x.device_flag = call.caller.user().device_flag;
  // A user cannot name a device, or a stolen one could escape its logout.
  if (call.caller.is_user())
    request.device_id = call.caller.user().device_id;
  else if (!request.device_id.empty() && !call.is_upgraded())
    co_return error_of(errc::needs_upgrade);
  x.registered = static_cast<std::uint64_t>(call.options.port->cluster_ms());
  const auto written = co_await write_registration(call, x);
  if (!written && written.error() == errc::too_large)
    co_return co_await too_many_registrations(call, x.uid);
  CO_TRY(written);
  if (*written)
    call.options.counters->add(counter::push_registrations_written);
  if (!request.device_id.empty())
    CO_TRY(co_await name_push_device(call, {x.uid, x.id, request.device_id}));
  // Any leader may push for the previous user, and reads without a barrier.
  call.note_change(owner_of_push_id(x.id));
  call.note_change(data_owner::user(x.uid));
  co_return ok_json();
}

/// It works while the provider is off, and never counts toward a limit.
waiting<result<void>> unregister_device(http_call& call,
                                        unregister_request request) {
  CO_TRY(all, co_await read_stored_registrations(call, request.uid));
  // An earlier attempt may have failed before its change was visible.
  call.note_change(data_owner::user(request.uid));
  const auto own = std::ranges::find(all, request.id, &push_registration::id);
  if (own == all.end())
    co_return result<void>{};
  CO_TRY(co_await remove_registration(call, std::move(*own)));
  co_return result<void>{};
}

} // namespace

std::span<const route> push_routes() {
  static constexpr user_field device_fields[]{{"provider"}, {"token"}, {"fid"}};
  static constexpr user_field register_fields[]{
    {"provider"}, {"token"},     {"fid"},         {"p256dh"},   {"auth"},
    {"sandbox"},  {"data_only"}, {"device_flag"}, {"fallback"}, {"updates"},
    {"format"},   {"topic"},     {"page"}};
  static constexpr route rows[]{
    route::read("/push/info", describe_push)
      .for_users(policy::action::own_data),
    route::write("/push/register", steps<parse_push_register, register_device>)
      .coded()
      .for_users(policy::action::own_data, register_fields),
    route::write("/push/unregister",
                 steps<parse_push_unregister, unregister_device, ok_json>)
      .coded()
      .for_users(policy::action::own_data, device_fields),
  };
  return rows;
}

} // namespace jindou::actors::http
