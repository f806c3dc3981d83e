#include "messages/chat/reactions/reaction_totals.hpp"

#include "messages/chat/reactions/emoji.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace jindou {

namespace {

std::string emoji_total_json(const emoji_total& x) {
  return wire::json_object{}
    .text("emoji", shown_emoji(x.emoji))
    .number("count", x.users)
    .number("own", x.own ? 1 : 0)
    .end();
}

} // namespace

reaction_totals totals_of(std::span<const keyed::reaction_row> all,
                          std::string_view reader) {
  std::vector<emoji_total> counts;
  std::map<std::string_view, std::size_t> places;
  for (const auto& x : all) {
    const auto [place, is_new] = places.try_emplace(x.emoji, counts.size());
    if (is_new)
      counts.push_back({x.emoji});
    auto& to = counts[place->second];
    ++to.users;
    to.own = to.own || x.uid == reader;
  }
  std::ranges::stable_sort(counts, std::greater{}, &emoji_total::users);
  reaction_totals res{.users = static_cast<std::uint32_t>(all.size())};
  for (auto& x : counts)
    if (res.top.size() < reaction_totals::top_max || x.own)
      res.top.push_back(std::move(x));
  return res;
}

std::string totals_json(const reaction_totals& x) {
  wire::json_object res;
  res.array("reaction_counts", x.top, emoji_total_json)
    .number("reaction_total", x.users);
  if (x.number != 0)
    res.number("reaction_seq", x.number);
  return res.end();
}

std::string listed_totals_json(const reaction_totals& x) {
  return wire::json_object{}
    .number("message_seq", x.seq)
    .members_of(totals_json(x))
    .end();
}

} // namespace jindou
