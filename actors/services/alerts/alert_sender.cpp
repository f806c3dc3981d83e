#include "actors/services/alerts/alert_sender.hpp"

#include "actors/basics/log.hpp"
#include "messages/metrics/counter.hpp"

#include <chrono>
#include <exception>
#include <utility>

namespace jindou::actors {

namespace {

/// The alerts change every 5 seconds.
constexpr std::chrono::milliseconds alert_look_interval{500};

} // namespace

alert_sender::alert_sender(service_context& context, parts of)
    : context_(context), of_(std::move(of)) {
  // The previous run has failed before it got the response.
  if (of_.feed->is_sending())
    of_.feed->failed(now_ms());
}

std::int64_t alert_sender::now_ms() const {
  return context_.now().time_since_epoch() / std::chrono::milliseconds{1};
}

waiting<void> alert_sender::run() {
  for (;;) {
    if (const auto news = of_.feed->next(of_.active(), now_ms())) {
      context_.set_backlog(news->begun.size() + news->ended.size());
      const auto got = co_await post(alert_body(*news, of_.origin, of_.format));
      // A request that the stop has cancelled is no failure.
      if (!got.taken() && context_.stop_token().stop_requested())
        co_return;
      on_response(got);
    }
    co_await context_.sleep_for(alert_look_interval);
  }
}

waiting<outbound::response> alert_sender::post(std::string body) const {
  return context_.run_blocking(
    [send = of_.post, text = std::move(body)](const std::stop_token& stop) {
      try {
        return send(text, stop);
      } catch (const std::exception& e) {
        log().error("[alert-exception] the thread that posts alerts has caught "
                    "an exception and continues: {}",
                    e.what());
        outbound::response res;
        res.failure = "an internal error";
        return res;
      }
    });
}

/// A redirect is a failure, because only the configured address is trusted.
void alert_sender::on_response(const outbound::response& x) const {
  if (x.taken()) {
    of_.feed->accepted(now_ms());
    of_.stats->add(counter::alert_posts);
    context_.set_backlog(0);
    return context_.note_success();
  }
  of_.stats->add(counter::alert_posts_failed);
  context_.note_error(x.summary());
  if (!of_.feed->is_failing())
    log().warn("[alert-post-failed] cannot post to alerts.webhook-url at {}: "
               "{}. The node tries again until it succeeds.",
               of_.receiver, x.summary());
  of_.feed->failed(now_ms());
}

} // namespace jindou::actors
