#include "apps/shell/interrupt.hpp"

#include <csignal>
#include <poll.h>

namespace jindou::shell {

namespace {

volatile std::sig_atomic_t noted = 0;

} // namespace

void catch_interrupts() {
  struct sigaction x{};
  // SA_RESTART is not set, so the signal also interrupts a blocking read.
  x.sa_handler = [](int) { noted = 1; };
  sigaction(SIGINT, &x, nullptr);
}

bool interrupted() {
  return noted != 0;
}

void forget_interrupt() {
  noted = 0;
}

void wait_for(std::chrono::milliseconds time) {
  ::poll(nullptr, 0, static_cast<int>(time.count()));
}

} // namespace jindou::shell
