#include "apps/node/wiring/users/job_failures.hpp"

#include "actors/basics/steady_ms.hpp"

#include <spdlog/spdlog.h>

namespace jindou::app {

void job_failures::warn(const erasure_job& job, std::string_view why) {
  context_.note_error(std::string{why});
  options_.health->erasure_failed_at_ms = actors::steady_ms();
  if (context_.now() < warn_at_)
    return;
  warn_at_ = context_.now() + std::chrono::minutes{1};
  spdlog::warn("[user-erasure-delayed] a step of the erasure of the user with "
               "the hash {} has failed: {}. The node retries every second.",
               job.key, why);
}

void job_failures::note(const erasure_job& job, std::string_view why) {
  warn(job, why);
  retry_at_[job.name] = context_.now() + retry_interval;
}

bool job_failures::delays(const erasure_job& job) const {
  const auto i = retry_at_.find(job.name);
  return i != retry_at_.end() && context_.now() < i->second;
}

void job_failures::forget_old() {
  std::erase_if(retry_at_, [now = context_.now()](const auto& x) {
    return x.second <= now;
  });
}

} // namespace jindou::app
