#include "actors/inspection/commands/hold_commands.hpp"

#include "actors/basics/recording/hold.hpp"
#include "actors/inspection/actor_name.hpp"

#include <caf/send.hpp>
#include <spdlog/fmt/fmt.h>

#include <chrono>
#include <utility>

namespace jindou::actors::inspection {

namespace {

using namespace std::chrono_literals;

/// Finds the actor that the command's first argument names, and calls `change`
/// on the state that the actor shares with other threads (its queue state).
/// Then wakes the actor, so that it notices the change. Fails if the actor is
/// not in memory.
template <class F>
void on_actor(const node_parts& of, const request& x,
              const reply_ptr<table>& answer, F change) {
  auto name = read_actor_name(x.arguments[0]);
  if (!name)
    return answer->answer(ended(outcome::usage, name.error()));
  auto act = [&](auto&& ref) {
    if (!ref.lease)
      return answer->answer(
        ended(outcome::failed,
              spell(*name)
                + " is not in memory, because it has had no recent events"));
    auto res = change(*ref.lease);
    caf::anon_send(ref.handle, atom::tick::value);
    answer->answer(std::move(res));
  };
  if (auto* user = std::get_if<user_name>(&*name))
    act(of.users->find(user->uid));
  else
    act(of.channels->find(directory_key(std::get<channel_key>(*name))));
}

table queue_of(const lease& x, std::string note) {
  table res;
  res.facts = {{"held", is_held(x) ? "yes" : "no"},
               {"queue", std::to_string(x.depth()), kind::number}};
  res.notes.push_back(std::move(note));
  return res;
}

void answer_hold(const node_parts& of, const request& x,
                 const reply_ptr<table>& answer) {
  auto time = x.time("for", 60s);
  on_actor(of, x, answer, [&](lease& lease) {
    hold(lease, time);
    return queue_of(
      lease, fmt::format("The actor is paused for {} s. A request that waits "
                         "for more than {} s gets an error response.",
                         time / 1s, limits::request_deadline / 1s));
  });
}

void answer_step(const node_parts& of, const request& x,
                 const reply_ptr<table>& answer) {
  on_actor(of, x, answer, [&](lease& lease) {
    if (!is_held(lease))
      return ended(outcome::failed,
                   "the actor is not paused. Run `hold` first.");
    lease.steps += 1;
    return queue_of(lease, "The actor may handle one more event.");
  });
}

void answer_release(const node_parts& of, const request& x,
                    const reply_ptr<table>& answer) {
  on_actor(of, x, answer, [](lease& lease) {
    auto held = is_held(lease);
    release(lease);
    auto res = queue_of(lease, held ? "The actor has resumed."
                                    : "The actor was not paused.");
    res.facts.push_back({"changed", held ? "yes" : "no"});
    return res;
  });
}

/// Builds an admin command whose only argument is an actor name. `hold`, `step`
/// and `release` have this form.
template <class F>
shell_command admin_command(const node_parts& of, std::string_view name,
                            std::string_view sentence, std::string_view example,
                            F f) {
  shell_command x;
  x.name = name;
  x.needs = role::operate;
  x.usage = "user:ID|channel:ID/TYPE";
  x.sentence = sentence;
  x.example = example;
  x.arguments_min = x.arguments_max = 1;
  x.run = [of, f](const request& asked, const reply_ptr<table>& answer) {
    f(of, asked, answer);
  };
  return x;
}

} // namespace

void add_hold_commands(registry& to, const node_parts& of) {
  auto hold = admin_command(of, "hold", "Pause an actor before its next event",
                            "hold channel:g1/2 --for 60s", answer_hold);
  hold.options
    = {{"for", option::type::time, std::chrono::nanoseconds{1s}.count(),
        std::chrono::nanoseconds{hold_time_max}.count(),
        "Resume the actor after this time (default: 60s)"}};
  to.add(std::move(hold));
  to.add(admin_command(of, "step", "Let a paused actor handle one event",
                       "step channel:g1/2", answer_step));
  to.add(admin_command(of, "release", "Resume a paused actor",
                       "release channel:g1/2", answer_release));
}

} // namespace jindou::actors::inspection
