#include "messages/scheduling/run_progress.hpp"

#include <utility>

namespace jindou::scheduling {

namespace {

thread_local run_progress* progress_of_thread = nullptr;

} // namespace

run_progress::run::run(run_progress* of) {
  progress_of_thread = of;
  if (of == nullptr)
    return;
  note_progress();
  of->is_exempt_ = false;
  ++of->running_;
}

run_progress::run::~run() {
  if (auto* of = std::exchange(progress_of_thread, nullptr))
    --of->running_;
}

void note_progress() {
  if (auto* of = progress_of_thread)
    of->steps_.fetch_add(1, std::memory_order_relaxed);
}

void exempt_this_run() {
  if (auto* of = progress_of_thread)
    of->is_exempt_ = true;
}

} // namespace jindou::scheduling
