#pragma once

#include "actors/services/supervision/service.hpp"
#include "apps/node/wiring/users/erasure_options.hpp"
#include "messages/chat/users/erasure_job.hpp"

#include <chrono>
#include <map>
#include <string>
#include <string_view>

namespace jindou::app {

/// Reports the failed steps of the jobs that erase users, and delays their
/// retries. The other jobs continue meanwhile.
class job_failures {
public:
  static constexpr std::chrono::seconds retry_interval{1};

  job_failures(actors::service_context& context, const erasure_options& options)
      : context_(context), options_(options) {
    // nop
  }

  /// Reports a failure that does not delay the job.
  void warn(const erasure_job& job, std::string_view why);

  void note(const erasure_job& job, std::string_view why);

  /// True if it is too early for the retry of a job.
  bool delays(const erasure_job& job) const;

  /// Frees the memory of the delays that are over. Call it regularly.
  void forget_old();

private:
  using clock = std::chrono::steady_clock;

  actors::service_context& context_;
  const erasure_options& options_;
  std::map<std::string, clock::time_point> retry_at_;
  clock::time_point warn_at_;
};

} // namespace jindou::app
