#pragma once

#include "actors/pools/handler_timer.hpp"
#include "messages/basics/errc.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/metrics.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// What a handler says of the batch in front of it.
struct step {
  enum class kind : std::uint8_t {
    next,    ///< go on with the next handler
    stop,    ///< the chain ends here with `error`
    pending, ///< an answer is awaited; resumed at `again` or at the next one
  };
  kind what = kind::next;
  errc error = errc::none;
  /// Resume with this very handler instead of the next one.
  bool again = false;
  /// The event itself has caused `error`, so the handler has not failed.
  bool is_rejection = false;

  static step next() {
    return {};
  }
  static step stop(errc e) {
    return {kind::stop, e, false};
  }
  /// Like `stop`, for an error that says nothing about the health of the node.
  static step reject(errc e) {
    return {kind::stop, e, false, true};
  }
  /// Resumes behind the handler that said so.
  static step wait() {
    return {kind::pending, errc::none, false};
  }
  /// Runs the handler that said so once more.
  static step retry() {
    return {kind::pending, errc::none, true};
  }
};

/// Counts and logs a handler that took longer than it may.
void report_overdue(const handler_metric& who, metrics& stats,
                    std::chrono::nanoseconds took);

/// Named handlers of one event type, in order. Data, built once per pool and
/// shared by all its actors; each handler is counted, and timed by a
/// `handler_timer`. `Context` has `std::size_t at` (where to resume) and
/// `std::uint64_t events()`.
template <class Context>
class handler_chain {
public:
  using clock = std::chrono::steady_clock;
  using handler_fun = step (*)(Context&);

  /// A run that takes longer than `time_max` is counted and logged.
  handler_chain(event_type event, metrics& stats,
                std::chrono::nanoseconds time_max = limits::handler_time_max)
      : event_(event), stats_(&stats), time_max_(time_max) {
    // nop
  }

  handler_chain& add(std::string_view name, handler_fun fun) {
    links_.push_back({fun, &stats_->handler(event_, name, time_max_)});
    return *this;
  }

  /// Runs from `ctx.at` until a handler stops, waits, or the chain ends. A
  /// caller that has just read the clock passes its time.
  step run(Context& ctx, clock::time_point t0 = clock::now()) const {
    if (ctx.at >= links_.size())
      return step::next();
    handler_timer<> timer{*links_[ctx.at].metric, t0};
    while (ctx.at < links_.size()) {
      auto res = run_one(links_[ctx.at], ctx, timer);
      if (!res.again)
        ++ctx.at;
      if (res.what != step::kind::next)
        return res;
    }
    return step::next();
  }

private:
  struct named_handler {
    handler_fun fun;
    handler_metric* metric;
  };

  /// Runs one handler. What it throws is an error, a refusal by a rule is none.
  step run_one(const named_handler& link, Context& ctx,
               handler_timer<>& timer) const {
    auto count = [&](bool failed) {
      const auto took = timer.count(*link.metric, ctx.events(), failed);
      if (took > time_max_)
        report_overdue(*link.metric, *stats_, took);
    };
    try {
      auto res = link.fun(ctx);
      count(res.what == step::kind::stop && !res.is_rejection
            && is_fault(res.error));
      return res;
    } catch (...) {
      count(true);
      throw;
    }
  }

  event_type event_;
  metrics* stats_;
  std::chrono::nanoseconds time_max_;
  std::vector<named_handler> links_;
};

} // namespace jindou::actors
