#include "actors/node_api/reads.hpp"

#include "messages/basics/try.hpp"

#include <algorithm>
#include <iterator>

namespace jindou::actors {

namespace {

/// Channels, and members of a list, that are looked up at once: all that is to
/// be applied waits for it, some 2 ms.
constexpr std::size_t looked_up_max = 256;
constexpr std::size_t members_max = 1'000;

void count_history(call_work& to, const result<history>& found) {
  if (!found) {
    to.bytes_read
      += found.error() == errc::too_large ? limits::history_bytes_max : 0;
    return;
  }
  to.rows_read += found->messages.size();
  for (const auto& x : found->messages)
    to.bytes_read += x.record.size();
}

} // namespace

bool is_down(errc e) {
  return e == errc::corrupt || e == errc::unavailable || e == errc::not_leader;
}

waiting<result<channel_view>> fetch_view(node_call& call, channel_key channel) {
  return call.read(fetch_channel{
    .channel = std::move(channel), .answer = {}, .with_lists = false});
}

waiting<result<user_view>> read_user(node_call& call, std::string uid,
                                     std::uint8_t device_flag) {
  return call.read(fetch_user{std::move(uid), device_flag, {}});
}

waiting<result<std::string>> read_note(node_call& call, std::string name) {
  return call.read(fetch_note{std::move(name), {}});
}

waiting<result<std::vector<conversation_view>>>
read_conversations(node_call& call, std::string uid, std::uint8_t kind,
                   channel_key after, std::size_t limit) {
  call.catch_up_ahead(); // The caller reads the channels next.
  fetch_conversations query{std::move(uid), kind, std::move(after), limit, {}};
  auto found = co_await call.read(std::move(query));
  call.work.add_chats(found ? found->size() : 0);
  co_return found;
}

waiting<result<std::vector<channel_end>>>
read_ends(node_call& call, std::span<const conversation_view> of,
          last_ids ids) {
  std::vector<channel_end> out;
  while (out.size() < of.size()) {
    auto left = of.subspan(out.size());
    fetch_ends question{{}, {}, ids};
    for (const auto& x : left.first(std::min(looked_up_max, left.size())))
      question.channels.push_back(x.channel);
    CO_TRY(found, co_await call.read(std::move(question)));
    out.insert(out.end(), found.begin(), found.end());
  }
  co_return out;
}

waiting<result<std::vector<list_member>>>
read_members(node_call& call, channel_key channel, command::list list) {
  std::vector<list_member> out;
  fetch_members question{std::move(channel), list, {}, members_max, {}};
  for (;; question.after = out.back().uid) {
    CO_TRY(found, co_await call.read(question));
    call.work.rows_read += found.size();
    std::ranges::move(found, std::back_inserter(out));
    if (found.size() != members_max)
      co_return out;
  }
}

waiting<result<std::vector<list_member>>> read_subscribers(node_call& call,
                                                           channel_key channel,
                                                           std::string after,
                                                           std::size_t limit) {
  return call.read(fetch_members{std::move(channel),
                                 command::list::subscriber,
                                 std::move(after),
                                 limit,
                                 {}});
}

waiting<result<history>> read_history(node_call& call, history_range range) {
  const auto owner = data_owner::channel(range.channel);
  if (call.in_cluster())
    CO_TRY(co_await call.catch_up(owner));
  history_request query{std::move(range), {}};
  co_return co_await call.ask_channel(std::move(query));
}

waiting<result<history>> read_applied(node_call& call, history_range range) {
  history_request query{std::move(range), {}};
  auto found = co_await call.read(std::move(query));
  count_history(call.work, found);
  co_return found;
}

waiting<std::vector<result<history>>>
read_applied_all(node_call& call, const std::vector<history_range>& ranges) {
  std::vector<history_request> all;
  all.reserve(ranges.size());
  for (const auto& x : ranges)
    all.push_back({x, {}});
  auto found = co_await call.read_all(std::move(all));
  for (const auto& x : found)
    count_history(call.work, x);
  co_return found;
}

waiting<result<history>>
read_what_fits(node_call& call, history_range& range,
               waiting<result<history>> (*read)(node_call&, history_range)) {
  auto found = co_await read(call, range);
  while (!found && found.error() == errc::too_large && range.limit > 1) {
    range.limit /= 2;
    found = co_await read(call, range);
  }
  co_return found;
}

} // namespace jindou::actors
