#include "actors/inspection/stored_messages/message_call.hpp"

#include "actors/inspection/stored/stored_reads.hpp"

#include <chrono>

namespace jindou::actors::inspection {

namespace {

struct call_poller {
  later_fun later;
  std::chrono::steady_clock::time_point deadline;
  std::function<bool()> is_done;
};

void poll_call(const std::shared_ptr<const call_poller>& x) {
  x->later(std::chrono::milliseconds{1}, [x] {
    if (!x->is_done() && std::chrono::steady_clock::now() < x->deadline)
      poll_call(x);
  });
}

} // namespace

void message_call::poll(std::function<bool()> is_done) const {
  poll_call(std::make_shared<const call_poller>(
    call_poller{asked.later, asked.deadline, std::move(is_done)}));
}

void message_call::finish(table x) const {
  add_stale_fact(x, stale);
  answer->answer(std::move(x));
}

void message_call::fail(errc why) const {
  answer->answer(failed_read(why));
}

void after_barrier(const message_call_ptr& call,
                   const std::vector<std::uint64_t>& keys,
                   std::function<void()> then) {
  auto passed
    = call->expect<bool>([call, next = std::move(then)](const result<bool>& x) {
        call->stale = !x || *x;
        next();
      });
  catch_up(call->of, call->asked, keys,
           [passed](bool stale) { passed->answer(stale); });
}

} // namespace jindou::actors::inspection
