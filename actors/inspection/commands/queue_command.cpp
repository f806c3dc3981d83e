// The `queue` command. It lists the events that wait for one actor, without
// sending a request to that actor.

#include "actors/basics/steady_ms.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/census/census.hpp"
#include "actors/inspection/commands/pool_commands.hpp"
#include "messages/basics/try.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>

namespace jindou::actors::inspection {

namespace {

using lease_ptr = std::shared_ptr<lease>;

constexpr std::string_view pusher_word = "pusher:";

/// Returns the queue counters that the named actor shares with other threads,
/// or null if the actor is not in memory.
/// Errors: a message for the operator if the name is invalid.
result<lease_ptr, std::string> lease_of(const node_parts& of,
                                        std::string_view name) {
  if (name.starts_with(pusher_word)) {
    name.remove_prefix(pusher_word.size());
    const auto number = parse_number<std::size_t>(name);
    if (!number)
      return std::string{"invalid pusher name. Use pusher:NUMBER."};
    return of.pushers->find(*number).lease;
  }
  TRY(which, read_actor_name(name));
  if (auto* user = std::get_if<user_name>(&which))
    return of.users->find(user->uid).lease;
  return of.channels->find(directory_key(std::get<channel_key>(which))).lease;
}

/// The messages in the queue of a user are that user's own.
std::string waiting_sender(const queued_copy& x, std::string_view actor) {
  if (x.kind != event_type::on_send)
    return x.sender;
  const auto name = read_actor_name(actor);
  const auto* user = name ? std::get_if<user_name>(&*name) : nullptr;
  return user != nullptr ? user->uid : x.sender;
}

table queue_of(const lease& lease, std::string_view actor, std::size_t head) {
  auto now = steady_ns();
  table res;
  res.facts = {{"events", std::to_string(lease.depth()), kind::number}};
  if (auto oldest = lease.oldest_ns(); oldest != 0)
    res.facts.push_back(
      {"oldest", std::to_string(now - oldest), kind::duration});
  if (auto since = lease.running_since_ns.load(); since != 0)
    res.facts.push_back({"turn", std::to_string(now - since), kind::duration});
  res.columns = {{"place", kind::number},
                 {"event"},
                 {"events", kind::number},
                 {"age", kind::duration},
                 {"from"}};
  std::int64_t before = 0;
  for (auto& x : lease.head(head)) {
    res.rows.push_back(
      {std::to_string(before + 1), std::string{to_string(x.kind)},
       std::to_string(x.places), std::to_string(now - x.arrived_ns),
       waiting_sender(x, actor)});
    before += x.places;
  }
  if (auto all = lease.depth(); res.rows.size() == head && before < all)
    res.notes.push_back("showing " + std::to_string(before) + " of "
                        + std::to_string(all) + " events");
  return res;
}

} // namespace

void add_queue_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "queue";
  x.usage = "user:ID|channel:ID/TYPE|pusher:NUMBER";
  x.sentence = "List the unfinished events of an actor, oldest first";
  x.example = "queue channel:g1/2 --head 5";
  x.arguments_min = x.arguments_max = 1;
  // Set the general row limit to its maximum, because this command has its own
  // option for limiting rows, `--head`.
  x.limit = rows_max;
  x.options = {{"head", option::type::number, 1, rows_max,
                "Maximum number of batches to list (default: 20)"}};
  x.run = [of](const request& r, const reply_ptr<table>& answer) {
    auto lease = lease_of(of, r.arguments[0]);
    if (!lease)
      return answer->answer(ended(outcome::usage, lease.error()));
    if (!*lease)
      return answer->answer(
        ended(outcome::ok,
              r.arguments[0] + " is not in memory, so no events wait for it."));
    auto head = r.number("head", 20);
    answer->answer(
      queue_of(**lease, r.arguments[0], static_cast<std::size_t>(head)));
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
