#include "actors/chat/files/hold_reads.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::actors {

namespace {

/// A page of all groups then takes the applier about 10 ms.
constexpr std::size_t holds_per_page = 128;

std::optional<file_hold> if_live(std::optional<file_hold> x) {
  return x && x->is_live() ? std::move(x) : std::nullopt;
}

} // namespace

hold_place hold_place::in_chat(const channel_key& channel, std::string key) {
  return {data_owner::channel(channel),
          {std::move(key), keyed::file_holder::of_chat(channel)}};
}

hold_place hold_place::in_profile(const channel_key& channel, std::string key) {
  return {data_owner::channel(channel),
          {std::move(key), keyed::file_holder::of_profile(channel)}};
}

hold_place hold_place::in_report(group_id group, std::string id,
                                 std::string key) {
  return {data_owner::group(group),
          {std::move(key), {keyed::holder_kind::report, std::move(id)}}};
}

waiting<result<std::vector<std::optional<file_hold>>>>
read_holds(node_call& call, std::vector<hold_place> places) {
  std::vector<std::optional<file_hold>> res(places.size());
  if (places.empty())
    co_return res;
  std::vector<fetch_holds> queries;
  queries.reserve(places.size());
  for (const auto& x : places)
    queries.push_back({call.group_of(x.owner), x.id, x.id.key, 1});
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  for (std::size_t i = 0; i < places.size(); ++i)
    if (auto& x = found[i]; !x.empty() && x.front().id == places[i].id)
      res[i] = std::move(x.front());
  co_return res;
}

std::vector<hold_place> places_for_readers(const channel_key& chat,
                                           const std::string& key) {
  std::vector res{hold_place::in_chat(chat, key)};
  if (chat.type != channel_type::person)
    res.push_back(hold_place::in_profile(chat, key));
  else if (const auto ends = split_channel_id(chat.id);
           ends && ends->first == ends->second)
    res.push_back(
      hold_place::in_profile({chat.type, std::string{ends->first}}, key));
  return res;
}

waiting<result<std::vector<std::optional<file_hold>>>>
first_live_holds(node_call& call, std::vector<std::vector<hold_place>> lists) {
  std::vector<std::optional<file_hold>> res(lists.size());
  for (std::size_t round = 0;; ++round) {
    std::vector<std::size_t> open;
    std::vector<hold_place> places;
    for (std::size_t i = 0; i < lists.size(); ++i) {
      if (res[i] || round >= lists[i].size())
        continue;
      open.push_back(i);
      places.push_back(std::move(lists[i][round]));
    }
    if (open.empty())
      co_return res;
    CO_TRY(found, co_await read_holds(call, std::move(places)));
    for (std::size_t n = 0; n < open.size(); ++n)
      res[open[n]] = if_live(std::move(found[n]));
  }
}

fetch_holds query_after(fetch_holds query,
                        const std::vector<file_hold>& found) {
  query.from = found.back().id;
  // All holder ids have the same size, so none lies in between.
  query.from.holder.id.push_back('0');
  return query;
}

waiting<result<std::vector<file_hold>>> hold_pages::next(node_call& call) {
  call.renew_deadline();
  if (!std::exchange(has_begun_, true))
    for (const auto owner : call.data_groups())
      open_.push_back({call.group_of(owner),
                       {prefix_},
                       prefix_,
                       holds_per_page,
                       with_chats_});
  auto found = co_await call.read_all(open_);
  std::vector<file_hold> res;
  std::vector<fetch_holds> more;
  for (std::size_t i = 0; i < found.size(); ++i) {
    CO_TRY(found[i]);
    if (found[i]->size() == holds_per_page)
      more.push_back(query_after(open_[i], *found[i]));
    std::ranges::move(*found[i], std::back_inserter(res));
  }
  open_ = std::move(more);
  co_return res;
}

} // namespace jindou::actors
