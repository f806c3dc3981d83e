#include "actors/inspection/port/inspector.hpp"

#include "messages/raft/cache_validity.hpp"

#include <caf/send.hpp>

#include <utility>

namespace jindou::actors::inspection {

namespace {

task_ptr task(std::function<void()> what) {
  return std::make_shared<const std::function<void()>>(std::move(what));
}

} // namespace

void command_runner::ask(std::string text, reply_ptr<std::string> answer,
                         write_deadline writes_until) const {
  const request_timing now{
    std::chrono::steady_clock::now() + inspector_state::answer_time,
    std::bind_front(&loop_gate::post_after, loop), loop, writes_until};
  loop->post([of = commands, now, line = std::move(text),
              to = std::move(answer)] { of->ask(line, now, to); });
}

inspector_state::promise inspector_state::on_question(const command_runner& of,
                                                      const std::string& text) {
  auto res = self_->make_response_promise<std::string>();
  if (open_.size() >= questions_max) {
    res.deliver(encode_failure("the node is already handling "
                               + std::to_string(questions_max)
                               + " shell requests. Try again later."));
    return res;
  }
  auto number = ++last_;
  open_.emplace(number, res);
  const inner_inspector_actor me{self_};
  caf::delayed_anon_send(
    me, answer_time, task([this, number] {
      answer(number,
             encode_failure("the node did not respond within "
                            + std::to_string(answer_time.count()) + " s"));
    }));
  // The command can reply on any thread, even after this actor has ended. So
  // the callback does not use the actor's state, and only sends a task to the
  // actor.
  auto back
    = make_reply<std::string>([this, number, me](result<std::string> x) {
        auto said = x ? std::move(*x)
                      : encode_failure(
                          "the node dropped the request without a response");
        caf::anon_send(me, task([this, number, said = std::move(said)] {
                         answer(number, said);
                       }));
      });
  of.ask(text, back, write_deadline_of(boot_clock_ms(), 0));
  return res;
}

void inspector_state::answer(std::uint64_t number, std::string text) {
  auto i = open_.find(number);
  if (i == open_.end())
    return; // The request already got its response or its timeout error.
  auto to = std::move(i->second);
  open_.erase(i);
  to.deliver(std::move(text));
}

inner_inspector_actor::behavior_type inspector(inspector_pointer self,
                                               const command_runner& of) {
  // Drop unknown messages silently, so that a remote peer cannot fill the log.
  self->set_default_handler(caf::drop);
  return {
    [self, of](const std::string& text) {
      return self->state.on_question(of, text);
    },
    [self](const task_ptr& x) {
      if (*x)
        (*x)();
      else
        self->quit();
    },
  };
}

void end(const inner_inspector_actor& x) {
  caf::anon_send(x, task(nullptr));
}

} // namespace jindou::actors::inspection
