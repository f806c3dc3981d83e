#include "actors/chat/history/message_search.hpp"

#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <map>
#include <span>

namespace jindou::actors {

namespace {

/// The number of searches that run in parallel. Each holds one record of up to
/// 1 MiB in memory.
constexpr std::size_t searches_at_once = 32;

/// The messages found for one response, and their total size.
struct found_messages {
  std::vector<stored_message> all;
  std::size_t bytes = 0;

  void add(const stored_message& x) {
    bytes += x.record.size();
    all.push_back(x);
  }

  errc verdict() const {
    return bytes > limits::history_bytes_max ? errc::too_large : errc::none;
  }
};

/// Runs the binary searches in `all` in parallel, and adds the messages that
/// they find to `to`.
waiting<errc> bisect_all(node_call& call, const channel_key& channel,
                         std::vector<bisection> all, found_messages& to) {
  call.renew_deadline();
  while (!std::ranges::all_of(all, &bisection::done)) {
    std::vector<bisection*> open;
    std::vector<history_range> ranges;
    for (auto& x : all)
      if (!x.done()) {
        open.push_back(&x);
        ranges.push_back(x.next(channel));
      }
    auto read = co_await read_applied_all(call, ranges);
    for (std::size_t i = 0; i < read.size(); ++i) {
      CO_TRY(read[i]);
      open[i]->take(*read[i]);
    }
  }
  for (const auto& x : all)
    if (x.found)
      to.add(*x.found);
  co_return to.verdict();
}

waiting<errc> add_by_seq(node_call& call, const message_query& wanted,
                         std::span<const message_seq> seqs,
                         found_messages& to) {
  std::vector<bisection> all;
  all.reserve(seqs.size());
  for (auto seq : seqs)
    all.push_back({{seq, seq}, 0, {}, wanted.with_deleted});
  return bisect_all(call, wanted.channel, std::move(all), to);
}

waiting<errc> add_by_id(node_call& call, const message_query& wanted,
                        std::span<const message_id> ids, found_messages& to) {
  fetch_id_spans question{wanted.channel, {ids.begin(), ids.end()}, {}};
  CO_TRY(spans, co_await call.read(std::move(question)));
  std::vector<bisection> all;
  all.reserve(ids.size());
  for (std::size_t i = 0; i < ids.size(); ++i)
    all.push_back(
      {spans[i], ids[i], {}, wanted.with_deleted, wanted.with_expired});
  co_return co_await bisect_all(call, wanted.channel, std::move(all), to);
}

/// Adds the newest message for each requested `client_msg_no` to `to`, newest
/// first. It skips those that a given `fits` rejects.
waiting<errc> add_by_number(node_call& call, const message_query& wanted,
                            found_messages& to, message_filter fits) {
  fetch_candidates open;
  open.channel = wanted.channel;
  open.client_msg_nos = wanted.client_msg_nos;
  while (open.up_to > 0 && !open.client_msg_nos.empty()
         && to.verdict() == errc::none) {
    CO_TRY(some, co_await call.read(open));
    open.up_to = some.rest;
    found_messages read;
    auto e = co_await add_by_seq(call, wanted, some.seqs, read);
    if (e != errc::none)
      co_return e;
    for (const auto& x : read.all)
      if ((!fits || fits(x))
          && std::erase(open.client_msg_nos, x.body.client_msg_no) > 0)
        to.add(x);
  }
  co_return to.verdict();
}

void add_as_asked(const message_query& wanted, const found_messages& numbered,
                  found_messages& to) {
  std::map<std::string_view, const stored_message*> by_number;
  for (const auto& x : numbered.all)
    by_number[x.body.client_msg_no] = &x;
  for (const auto& number : wanted.client_msg_nos)
    if (const auto* x = by_number[number])
      to.add(*x);
}

std::span<const std::uint64_t> take_wave(std::span<const std::uint64_t>& left) {
  auto wave = left.first(std::min(searches_at_once, left.size()));
  left = left.subspan(wave.size());
  return wave;
}

} // namespace

waiting<result<std::vector<stored_message>>>
find_messages(node_call& call, const message_query& wanted) {
  found_messages found;
  found_messages numbered;
  auto e = co_await add_by_number(call, wanted, numbered, nullptr);
  for (std::span left{wanted.seqs}; e == errc::none && !left.empty();)
    e = co_await add_by_seq(call, wanted, take_wave(left), found);
  for (std::span left{wanted.ids}; e == errc::none && !left.empty();)
    e = co_await add_by_id(call, wanted, take_wave(left), found);
  if (e != errc::none)
    co_return e;
  add_as_asked(wanted, numbered, found);
  if (found.verdict() != errc::none)
    co_return found.verdict();
  co_return std::move(found.all);
}

waiting<result<std::optional<stored_message>>>
find_by_number(node_call& call, channel_key channel, std::string client_msg_no,
               message_filter fits) {
  message_query wanted{std::move(channel)};
  wanted.client_msg_nos.push_back(std::move(client_msg_no));
  found_messages found;
  const auto e = co_await add_by_number(call, wanted, found, std::move(fits));
  if (e != errc::none)
    co_return e;
  co_return found.all.empty() ? std::optional<stored_message>{}
                              : std::move(found.all.front());
}

waiting<result<message_id>> find_id_by_number(node_call& call,
                                              channel_key channel,
                                              std::string client_msg_no,
                                              message_filter fits) {
  CO_TRY(found,
         co_await find_by_number(call, std::move(channel),
                                 std::move(client_msg_no), std::move(fits)));
  co_return found ? found->body.message_id : message_id{0};
}

} // namespace jindou::actors
