#include "actors/inspection/shell_call.hpp"
#include "actors/inspection/stored/stored_commands.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/users/revocation.hpp"

#include <spdlog/fmt/fmt.h>

#include <utility>

namespace jindou::actors::inspection {

namespace {

using revocation_list = std::vector<named_value>;

/// One command lifts so many, so that it ends within its deadline.
constexpr std::size_t lifted_revocations_max = 10'000;

/// Each query reads the keys that begin with one byte, so that the applier
/// pauses only briefly.
waiting<result<revocation_list>> read_future_revocations(shell_call& call,
                                                         std::int64_t now_ms) {
  revocation_list res;
  for (unsigned part = 0; part <= UINT8_MAX; ++part) {
    fetch_named_values query;
    query.prefix = fmt::format("{}{:02x}", revocation_prefix, part);
    CO_TRY(found, co_await call.read(std::move(query)));
    for (auto& x : found) {
      if (is_future_revocation(revoked_at(x.name), now_ms))
        res.push_back(std::move(x));
      if (res.size() == lifted_revocations_max)
        co_return res;
    }
  }
  co_return res;
}

waiting<result<void>> lift_revocations(shell_call& call,
                                       const revocation_list& all,
                                       std::int64_t now_ms) {
  // Only the future value keeps the old tokens revoked. So all new values are
  // stored before the first old one is dropped.
  proposal_list puts;
  proposal_list drops;
  for (const auto& x : all) {
    const auto owner = data_owner::group(x.group);
    puts.add(owner, moved_revocation(x.name, x.value, now_ms));
    drops.add(owner, command::control_drop{x.name});
    call.note_change(owner);
  }
  for (auto* step : {&puts, &drops})
    CO_TRY(co_await call.propose_all(std::move(*step)));
  co_return co_await call.wait_until_visible();
}

table unfinished_revocations(errc why) {
  return ended(outcome::failed, "the command has not finished ("
                                  + std::string{to_string(why)}
                                  + "). Run it again.");
}

waiting<table> run_revocations(shell_call& call) {
  const auto& words = call.asked.arguments;
  const auto lifts = !words.empty() && words[0] == "lift";
  if (!words.empty() && !lifts && words[0] != "status")
    co_return ended(outcome::usage, "expected status or lift");
  const auto now = call.of.port->external_ms();
  const auto all = co_await read_future_revocations(call, now);
  if (!all || call.stale())
    co_return unfinished_revocations(all ? errc::unavailable : all.error());
  if (lifts && !all->empty())
    if (const auto done = co_await lift_revocations(call, *all, now); !done)
      co_return unfinished_revocations(done.error());
  table res;
  res.facts = {{lifts ? "lifted" : "in_future", std::to_string(all->size()),
                kind::number}};
  if (all->size() == lifted_revocations_max)
    res.notes = {"There can be more. Run `revocations lift` again."};
  co_return res;
}

} // namespace

void add_revocations_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "revocations";
  x.admin_arguments = {"lift"};
  x.usage = "status|lift";
  x.sentence = "Count or lift JWT revocations whose time is in the future";
  x.example = "revocations status";
  x.forms = {{"status", "Count the JWT revocations whose time is in the future",
              "revocations status"},
             {"lift", "Set their time to now, so that new tokens work",
              "revocations lift"}};
  x.arguments_max = 1;
  x.complete = first_words_of(x.forms);
  x.run = as_call(of, run_revocations);
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
