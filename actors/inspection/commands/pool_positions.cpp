#include "actors/inspection/commands/pool_positions.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/inspection/actor_name.hpp"

#include <memory>
#include <utility>
#include <vector>

namespace jindou::actors::inspection {

namespace {

/// An actor or a session that has work. Its name is made only if it lags.
struct busy_one {
  std::function<bool()> has_passed;
  std::function<std::string()> name;
};

/// One call costs as much as has passed since the previous call.
lag_finder finder_of(std::vector<busy_one> all) {
  return [rest = std::move(all)]() mutable {
    while (!rest.empty() && rest.back().has_passed())
      rest.pop_back();
    return rest.empty() ? std::string{} : rest.back().name();
  };
}

bool has_event_of(const lease& x, std::int64_t until_ns) {
  const auto oldest = x.oldest_ns();
  return oldest != 0 && oldest <= until_ns;
}

std::string user_name_of(const std::string& key) {
  return spell(user_name{key});
}

std::string channel_name_of(const std::string& key) {
  return spell(actor_name{channel_key_of(key)});
}

template <class Directory>
lag_finder note_queues(const std::shared_ptr<Directory>& in,
                       std::string (*name_of)(const std::string&)) {
  const auto now_ns = steady_ns();
  std::vector<busy_one> all;
  in->look([&](const std::string& key, const lease& x) {
    if (!has_event_of(x, now_ns))
      return;
    const auto has_passed = [in, key, now_ns] {
      const auto found = in->find(key).lease;
      return !found || !has_event_of(*found, now_ns);
    };
    all.push_back({has_passed, std::bind_front(name_of, key)});
  });
  return finder_of(std::move(all));
}

} // namespace

lag_finder note_users(const node_parts& of) {
  return note_queues(of.users, user_name_of);
}

lag_finder note_channels(const node_parts& of) {
  return note_queues(of.channels, channel_name_of);
}

lag_finder note_pushers(const node_parts& of) {
  const auto now_ns = steady_ns();
  std::vector<busy_one> all;
  all.reserve(of.pushers->workers());
  for (std::size_t i = 0; i < of.pushers->workers(); ++i)
    all.push_back({[x = of.pushers->find(i).lease, now_ns] {
                     return !has_event_of(*x, now_ns);
                   },
                   [i] { return "pusher:" + std::to_string(i); }});
  return finder_of(std::move(all));
}

lag_finder note_gathered(const node_parts& of) {
  std::vector<busy_one> all;
  of.channels->look([&](const std::string& key, const lease& x) {
    const auto noted = x.gathering.load();
    if (noted % 2 == 0)
      return;
    const auto has_passed = [in = of.channels, key, noted] {
      const auto found = in->find(key).lease;
      return !found || found->gathering != noted;
    };
    all.push_back({has_passed, std::bind_front(channel_name_of, key)});
  });
  return finder_of(std::move(all));
}

lag_finder note_outboxes(const node_parts& of) {
  std::vector<busy_one> all;
  of.sessions->for_each([&all](const session_ptr& x) {
    const auto noted = x->load();
    if (noted.outbox_bytes == 0)
      return;
    const auto has_passed
      = [x, end = noted.outbox_passed + noted.outbox_bytes] {
          const auto now = x->load();
          return now.outbox_bytes == 0 || now.outbox_passed >= end;
        };
    all.push_back(
      {has_passed, [id = x->id()] { return "session:" + std::to_string(id); }});
  });
  return finder_of(std::move(all));
}

} // namespace jindou::actors::inspection
