#include "actors/chat/push/inspection/push_commands.hpp"

#include "actors/chat/push/inspection/push_story.hpp"
#include "actors/chat/push/inspection/stored_causes.hpp"
#include "actors/chat/push/push_registrations.hpp"
#include "actors/chat/push/service/push_setup.hpp"
#include "actors/chat/reminders/inspection/reminder_story.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/port/merged_table.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/inspection/user_events/event_commands.hpp"
#include "messages/basics/try.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <set>
#include <utility>

namespace jindou::actors::inspection {

namespace {

// -- push test ----------------------------------------------------------------

table table_of_test(const result<std::vector<tested_device>>& all) {
  if (!all)
    return failed_read(all.error());
  if (all->empty())
    return ended(outcome::failed,
                 "the user has no registration that can get a push");
  table res;
  res.columns = {{"provider"},
                 {"device"},
                 {"flag", kind::number},
                 {"result"},
                 {"status", kind::number},
                 {"reason"}};
  for (const auto& x : *all) {
    const auto is_late = x.result.empty();
    res.rows.push_back({std::string{x.provider}, x.id.substr(0, 8),
                        std::to_string(x.device_flag),
                        is_late ? "waiting" : std::string{x.result},
                        unless_zero(x.status),
                        is_late ? "no response within 4 seconds" : x.reason});
    // A test is not repeated.
    if (x.result == "retried")
      res.rows.back()[3] = "failed";
    if (x.result != "sent")
      res.end = outcome::unhealthy;
  }
  return res;
}

void run_push_test(const node_parts& of, const request& asked,
                   const reply_ptr<table>& answer) {
  std::string uid{read_uid(asked.arguments[1])};
  if (asked.arguments[0] != "test" || uid.empty()
      || uid.size() > limits::name_bytes_max)
    return answer->answer(ended(outcome::usage, "usage: push test UID"));
  if (!of.test_push)
    return answer->answer(ended(outcome::failed, "no push provider is on"));
  of.test_push(std::move(uid),
               make_reply<std::vector<tested_device>>([answer](const auto& x) {
                 answer->answer(table_of_test(x));
               }));
}

// -- why ----------------------------------------------------------------------

/// The providers of a user's registrations.
struct user_providers {
  bool has_one_on = false;
  std::set<push_provider> off;
};

waiting<result<user_providers>> providers_of_user(shell_call& call,
                                                  std::string uid) {
  std::vector<std::string> uids{std::move(uid)};
  CO_TRY(devices, co_await read_registrations(call, std::move(uids), 0));
  user_providers res;
  for (const auto& x : devices.front())
    if (std::ranges::count(call.of.push_providers_on, x.provider) != 0)
      res.has_one_on = true;
    else
      res.off.insert(x.provider);
  co_return res;
}

void note_providers_off(table& to, const std::set<push_provider>& all) {
  for (const auto x : all)
    to.notes.push_back(fmt::format(
      "Push: A device of the user is registered for {}. That provider is off, "
      "because the node lacks {}.",
      to_string(x), device_push::option_of(x)));
}

waiting<table> with_push(shell_call& call, table res) {
  const auto asked = asked_message_of(call.asked, res);
  if (!asked)
    co_return res;
  const auto& x = *asked;
  const auto& uid = x.uid;
  const auto providers = co_await providers_of_user(call, uid);
  const auto has_one_off = providers && !providers->off.empty();
  // A service that has never had pushes needs no answer about them.
  if (!call.of.test_push && !has_one_off)
    co_return res;
  if (const auto cause = co_await cause_in_message(call, x); !cause.empty()) {
    add_push_answer(res, "skipped", cause);
    co_return res;
  }
  request query;
  query.arguments = {"user:" + uid};
  query.options["event"] = "push";
  query.limit = rows_max;
  const auto events = co_await read_events(call, query);
  if (has_one_off)
    note_providers_off(res, providers->off);
  if (add_push_story(res, events, spell(x.channel), x.seq))
    co_return res;
  std::string_view cause = has_one_off ? "provider_off" : "no_device";
  if (!providers || providers->has_one_on)
    cause = co_await cause_in_store(call, x, true);
  add_push_answer(res, cause.empty() ? "unknown" : "skipped",
                  cause.empty() ? "no_record" : cause);
  co_return res;
}

void add_push_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "push";
  x.needs = role::operate;
  x.usage = "test UID";
  x.sentence = "Send a push to each device of a user, and print the responses "
               "of the providers";
  x.example = "push test alice";
  x.arguments_min = x.arguments_max = 2;
  x.complete = first_words_of({{x.usage, x.sentence, x.example}});
  x.run = std::bind_front(run_push_test, of);
  to.add(std::move(x));
}

void explain_pushes(registry& all, const node_parts& of) {
  auto& why = *std::ranges::find(all.all(), "why", &shell_command::name);
  why.run = [first = std::move(why.run), of](const request& asked,
                                             const reply_ptr<table>& answer) {
    if (asked.relayed)
      return first(asked, answer);
    const auto task = [&first](shell_call& call) -> waiting<table> {
      const auto replies = call.expect<table>();
      first(call.asked, replies.reply());
      CO_TRY_READ(res, co_await replies.one());
      auto explained = co_await with_announcement(call, std::move(res));
      explained = co_await with_push(call, std::move(explained));
      co_return co_await with_reminder(call, std::move(explained));
    };
    start_call(of, asked, task, answer);
  };
}

} // namespace

void add_push_commands(registry& to, const node_parts& of) {
  add_push_command(to, of);
  explain_pushes(to, of);
}

} // namespace jindou::actors::inspection
