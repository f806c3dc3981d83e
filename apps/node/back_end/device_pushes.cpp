#include "apps/node/back_end/device_pushes.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/chat/push/inspection/push_alerts.hpp"
#include "actors/chat/push/service/push_service.hpp"
#include "actors/pools/channel/change_router.hpp"
#include "actors/services/supervision/service_host.hpp"
#include "configs/src/node_config.hpp"
#include "messages/scheduling/parallel_parts.hpp"

namespace jindou::app {

namespace {

namespace device_push = actors::device_push;
using device_push::push_service;
using push_stats_ptr = std::shared_ptr<const device_push::push_stats>;

std::string push_label(std::string_view name, std::string_view value) {
  return std::string{name} + "=\"" + std::string{value} + '"';
}

std::int64_t failing_s_of(const push_stats_ptr& of, std::size_t provider) {
  return of->failing_ms(static_cast<push_provider>(provider),
                        actors::steady_ms())
         / 1'000;
}

std::int64_t service_failing_s_of(const push_stats_ptr& of,
                                  std::size_t provider) {
  return of->service_failing_ms(static_cast<push_provider>(provider),
                                actors::steady_ms())
         / 1'000;
}

void add_provider_gauges(metrics& to, const push_stats_ptr& of, std::size_t i) {
  const auto provider = push_label("provider", push_provider_names[i]);
  const auto& results = device_push::push_result_names;
  for (std::size_t k = 0; k < results.size(); ++k)
    to.gauge(
      "jindou_push_attempts_total",
      "Attempts to send a push to one device. The label provider is webpush, "
      "apns, fcm or webhook. The label result is sent, removed (the device is "
      "gone), rested (it gets no push for an hour), retried or dropped.",
      provider + ',' + push_label("result", results[k]), [=] {
        return static_cast<double>(
          of->count(static_cast<push_provider>(i),
                    static_cast<device_push::push_result>(k)));
      });
  to.gauge("jindou_push_failing_seconds",
           "Time for which all attempts of this node to send a push to a "
           "provider have failed. It is 0 after a success, and after 5 minutes "
           "without a failure.",
           provider, [=] { return static_cast<double>(failing_s_of(of, i)); });
  to.gauge("jindou_push_service_failing_seconds",
           "Like jindou_push_failing_seconds, but 0 if the devices of one user "
           "explain the failures.",
           provider,
           [=] { return static_cast<double>(service_failing_s_of(of, i)); });
}

void add_update_gauges(metrics& to, const push_stats_ptr& of) {
  for (const auto is_badge : {true, false})
    to.gauge("jindou_push_updates_total",
             "Pushes that a provider has accepted, and that correct an earlier "
             "one. The label kind is badge or replace.",
             push_label("kind", is_badge ? "badge" : "replace"), [=] {
               return static_cast<double>(is_badge ? of->badges
                                                   : of->replacements);
             });
  to.gauge("jindou_push_remembered_bytes",
           "Memory in which this node keeps what devices show. At 32 MiB, it "
           "forgets the oldest pushes, which then get no update.",
           "", [of] { return static_cast<double>(of->remembered_bytes); });
}

/// Calls `f` with the name of each wait that makes pushes late, its value, and
/// its value without the pushes of one user.
void for_each_push_wait(const device_push::push_stats& of, const auto& f) {
  f("node", of.check_late_ms, of.check_late_ms);
  for (std::size_t i = 0; i < push_provider_names.size(); ++i)
    f(push_provider_names[i], of.late_ms[i], of.service_late_ms[i]);
}

void add_late_gauges(metrics& to, const push_stats_ptr& of) {
  for_each_push_wait(*of, [&](std::string_view name, const auto& late_ms,
                              const auto&) {
    to.gauge("jindou_push_late_seconds",
             "Time for which the oldest push that is due has waited. The label "
             "waits_for is node for the reads before a push, or the provider "
             "that has no free request.",
             push_label("waits_for", name),
             [of, ms = &late_ms] { return static_cast<double>(*ms) / 1'000; });
  });
  for_each_push_wait(*of, [&](std::string_view name, const auto&,
                              const auto& late_ms) {
    to.gauge("jindou_push_service_late_seconds",
             "Like jindou_push_late_seconds, but for a provider without the "
             "pushes of the user who has waited longest.",
             push_label("waits_for", name),
             [of, ms = &late_ms] { return static_cast<double>(*ms) / 1'000; });
  });
}

void add_push_gauges(metrics& to, const push_stats_ptr& of) {
  add_late_gauges(to, of);
  add_update_gauges(to, of);
  for (std::size_t i = 0; i < push_provider_names.size(); ++i)
    add_provider_gauges(to, of, i);
  constexpr auto causes = device_push::skip_cause_names;
  // The last cause has no number of its own.
  static_assert(causes.back() == "observer");
  for (std::size_t i = 0; i + 1 < causes.size(); ++i)
    to.gauge("jindou_push_skipped_total",
             "Pushes that the node did not try. The label cause says why, such "
             "as no_device, read or muted. The causes overflow and unavailable "
             "mean that a push was lost.",
             push_label("cause", causes[i]), [=] {
               return static_cast<double>(
                 of->count(static_cast<device_push::skip_cause>(i)));
             });
  to.gauge("jindou_push_waiting_bytes",
           "Memory of the pushes that wait for their time, for the end of a "
           "stream, for their provider or for a retry. It is at most 96 MiB. "
           "Above 2 GiB of memory, it is at most 64 MiB plus a 64th of the "
           "memory.",
           "", [of] { return static_cast<double>(of->waiting_bytes); });
}

} // namespace

result<void, start_error> device_pushes::open(const back_end::parts& of,
                                              bool has_webhook) {
  has_webhook_ = has_webhook;
  stats_ = std::make_shared<device_push::push_stats>();
  add_push_gauges(*of.stats, stats_);
  return providers_.open(
    *of.config, of.stats, [&node = of.node] { return node.external_ms(); },
    of.push_times);
}

void device_pushes::add_service(const back_end::parts& of,
                                actors::webhooks::feed_services feeds,
                                std::vector<log_cursor> at_start) {
  const auto& chosen = of.config->push;
  of.user_events->make_room_for_pushes();
  feeds.starts = std::make_shared<actors::webhooks::start_positions>();
  feeds.starts->emplace(actors::webhooks::hook::push, std::move(at_start));
  device_push::push_parts parts{
    [online = of.online](auto uid) { return !online.devices(uid).empty(); },
    providers_.sender(),
    {!chosen.web_key_file.empty(), !chosen.apns_key_file.empty(),
     !chosen.fcm_key_file.empty(), has_webhook_},
    of.user_events,
    stats_};
  parts.connections_max = connections_per_provider(*of.config);
  parts.parallel_reads
    = parallel_parts(configs::scheduler_threads(of.config->scheduler));
  service_ = of.services->add<push_service>(actors::service_id::push,
                                            std::move(feeds), parts);
  of.router->watch([to = service_, config = of.config,
                    stats = stats_](const command::any& x, bool replayed) {
    const auto* put = std::get_if<command::reaction_put>(&x);
    if (put == nullptr || replayed || !config->push.reactions_on)
      return;
    auto add = [one = *put](push_service& in) { in.pushes().on_reaction(one); };
    if (!to.tell(std::move(add)))
      stats->add(device_push::skip_cause::overflow);
  });
  of.router->watch_chats(
    [inbox = parts.changes](const auto& all) { inbox->add(all); });
}

void device_pushes::drain(reply_ptr<void> done) const {
  service_.ask([x = std::move(done)](push_service& in) { in.drain(x); });
}

actors::push_test_fun device_pushes::test() const {
  if (!service_)
    return nullptr;
  return [to = service_](const std::string& uid, const auto& answer) {
    to.ask([uid, answer](push_service& in) { in.pushes().test(uid, answer); });
  };
}

void device_pushes::attach(actors::inspection::watch& to) const {
  for_each_push_wait(
    *stats_, [&](std::string_view name, const auto&, const auto& late_ms) {
      to.add_rules([of = stats_, name, ms = &late_ms] {
        return actors::inspection::late_pushes(name, *ms / 1'000);
      });
    });
  for (std::size_t i = 0; i < push_provider_names.size(); ++i)
    to.add_rules([of = push_stats_ptr{stats_}, i] {
      return actors::inspection::failing_pushes(push_provider_names[i],
                                                service_failing_s_of(of, i));
    });
}

} // namespace jindou::app
