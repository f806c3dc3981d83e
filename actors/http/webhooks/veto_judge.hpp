#pragma once

#include "actors/basics/log_limit.hpp"
#include "actors/pools/user/veto.hpp"
#include "actors/services/log_feeds/hook.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"

namespace jindou::actors::webhooks {

/// Turns the responses to one form of the veto into results for the messages,
/// and counts these. Use it on one thread.
class veto_judge {
public:
  /// Shape: `form` is `hook::veto` or `hook::before_send`.
  veto_judge(hook form, shared_options config, metrics_ptr stats);

  /// Returns one result for each of the `count` messages of the request.
  veto_verdicts verdicts_of(const response& x, std::size_t count);

private:
  std::optional<veto_verdicts> read(const response& x, std::size_t count);
  errc without_verdict(const response& x) const;
  void count_verdict(const veto_verdict& x);
  void warn(std::string_view what);

  hook form_;
  shared_options config_;
  metrics_ptr stats_;
  log_limit warnings_{60'000};
};

} // namespace jindou::actors::webhooks
