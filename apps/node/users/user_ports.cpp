#include "apps/node/users/user_ports.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <chrono>
#include <numeric>
#include <thread>

namespace jindou::app {

std::vector<group_id> user_ports::all_groups() const {
  std::vector<group_id> res(groups());
  std::iota(res.begin(), res.end(), group_id{1});
  return res;
}

std::vector<node_id> user_ports::members() const {
  std::vector<node_id> res;
  if (const auto status = cluster ? cluster->snapshot() : nullptr)
    for (const auto& x : status->members)
      if (x.listed.node() != node && x.listed.state != member_state::awaited
          && x.listed.state != member_state::lost)
        res.push_back(x.listed.node());
  res.push_back(node);
  return res;
}

result<std::vector<named_value>> user_ports::values(std::string_view prefix,
                                                    group_id group) const {
  return await<std::vector<named_value>>([&](auto answer) {
    fetch_named_values query{std::string{prefix}, group, std::move(answer)};
    caf::anon_send(applier,
                   std::make_shared<look_up>(look_up{std::move(query)}));
  });
}

result<std::vector<command::applied>>
user_ports::propose(group_id group, std::vector<command::any> commands) const {
  auto res = await<std::vector<command::applied>>([&](auto answer) {
    proposer->propose_to(group, std::move(commands), std::move(answer));
  });
  // A group that is still at the first feature level rejects the commands of an
  // erasure with this error. The job must not pass over that group.
  auto rejected = [](const auto& x) { return x.error == errc::corrupt; };
  if (res && std::ranges::any_of(*res, rejected))
    return errc::unavailable;
  return res;
}

result<std::vector<command::applied>>
user_ports::change(const channel_key& channel,
                   std::vector<command::any> commands) const {
  return await<std::vector<command::applied>>([&](auto answer) {
    // A delivery that fails drops the reply, which then reports an error.
    channel_order order{channel, event_type::channel_update,
                        std::move(commands), std::move(answer)};
    deliver(std::make_shared<channel_delivery>(channel_batch{std::move(order)},
                                               1, nullptr));
  });
}

result<void> user_ports::barrier(std::vector<group_id> of,
                                 bool everywhere) const {
  if (!slots->barrier)
    return {};
  return await<void>([&](auto answer) {
    slots->barrier(std::make_shared<jindou::barrier>(
      jindou::barrier{std::move(of), everywhere, std::move(answer)}));
  });
}

result<void> user_ports::save(storage::scanned_store& store,
                              group_id group) const {
  using clock = std::chrono::steady_clock;
  constexpr std::chrono::milliseconds poll_interval{2};
  auto start = [&](auto answer) {
    caf::anon_send(applier, std::make_shared<look_up>(look_up{
                              start_checkpoint{group, std::move(answer)}}));
  };
  const auto end = clock::now() + limits::request_deadline;
  const auto applied = await<std::uint64_t>(start);
  if (!applied)
    return applied.error();
  for (auto first = true; clock::now() < end; first = false) {
    const auto saved = store.saved_index(group);
    if (!saved)
      return errc::unavailable;
    if (*saved >= *applied)
      return {};
    // An earlier state checkpoint may have been in the way.
    if (!first)
      static_cast<void>(await<std::uint64_t>(start));
    std::this_thread::sleep_for(poll_interval);
  }
  return errc::unknown;
}

} // namespace jindou::app
