#include "actors/chat/files/hold_writes.hpp"

#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/options.hpp"
#include "messages/raft/cache_validity.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

waiting<result<std::vector<errc>>> copy_holds(const node_call& call,
                                              data_owner owner,
                                              std::vector<hold_copy> all) {
  // A new call has new barriers, so its reads begin now.
  auto timed = call.next_call(
    std::min(call.writes_until(), boot_clock_ms() + whole_ms(hold_write_time)));
  std::vector<std::vector<hold_place>> sources;
  sources.reserve(all.size());
  for (auto& x : all)
    sources.push_back(std::move(x.sources));
  CO_TRY(found, co_await first_live_holds(timed, std::move(sources)));
  std::vector<errc> res(all.size(), errc::not_found);
  std::vector<command::any> puts;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (const auto& source = found[i])
      puts.emplace_back(command::hold_put{all[i].target, source->size,
                                          all[i].added_by, all[i].is_tracked});
  if (puts.empty())
    co_return res;
  CO_TRY(done, co_await timed.propose(owner, puts));
  auto outcome = done.begin();
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (!found[i])
      continue;
    res[i] = (outcome++)->error;
    if (res[i] != errc::none && res[i] != errc::not_allowed)
      co_return errc{res[i]};
  }
  co_return res;
}

waiting<result<std::size_t>> revoke_holds(node_call& call,
                                          std::vector<file_hold> holds,
                                          command::holds_revoke how) {
  std::ranges::stable_sort(holds, {}, &file_hold::group);
  proposal_list all;
  for (auto x = holds.begin(); x != holds.end(); ++x) {
    how.ids.push_back(std::move(x->id));
    if (x + 1 != holds.end() && x[1].group == x->group
        && how.ids.size() < command::holds_per_command_max)
      continue;
    all.add(data_owner::group(x->group), how);
    how.ids.clear();
  }
  CO_TRY(done, co_await call.propose_all(std::move(all)));
  std::size_t res = 0;
  for (const auto& x : done)
    res += x.changed;
  co_return res;
}

waiting<result<void>> settle_logs(node_call& call) {
  proposal_list all;
  for (const auto owner : call.data_groups())
    all.add(owner, command::holds_sweep{});
  co_return first_error(co_await call.propose_all(std::move(all)));
}

} // namespace jindou::actors
