#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/social/social_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "messages/search/search_text.hpp"

#include <chrono>
#include <optional>
#include <span>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// Names have no index. So one command reads pages for this time, and returns a
/// cursor. The applier applies entries between the pages.
constexpr std::chrono::milliseconds name_search_time{500};

/// A term of a name also matches inside a word, unlike that of a message.
std::vector<std::string> name_terms_of(std::string_view text) {
  auto res = search::terms_of(text);
  for (auto& x : res)
    x.erase(0, x.find_first_not_of(' '));
  return res;
}

/// Adds matches until `to` has `limit` rows. Returns where the search goes on.
std::optional<browse_cursor>
add_name_matches(table& to, const browsed& page,
                 std::span<const std::string> terms, std::size_t limit) {
  for (const auto& x : page.profiles) {
    if (!search::has_terms(search::searchable(x.name), terms))
      continue;
    if (x.key.type == channel_type::person)
      to.rows.push_back({"user", x.key.id, "", x.name});
    else
      to.rows.push_back({"channel", "", spell(x.key), x.name});
    if (to.rows.size() >= limit)
      return browse_cursor{0, x.key};
  }
  return page.next;
}

waiting<table> run_names(shell_call& call) {
  const auto terms = name_terms_of(call.asked.arguments[0]);
  if (terms.empty())
    co_return ended(outcome::usage, "the text to find is empty");
  browse query{browse::subject::profiles};
  if (auto fault = read_page_options(call.asked, query))
    co_return *std::move(fault);
  query.limit = browsed_rows_max;
  table res;
  res.columns = {{"kind"}, {"uid"}, {"channel"}, {"name"}};
  const auto end = node_call::clock::now() + name_search_time;
  for (auto is_partial = false;;) {
    const auto page = co_await call.read(query);
    if (!page)
      co_return failed_read(page.error());
    is_partial = is_partial || page->partial;
    const auto next = add_name_matches(res, *page, terms, call.asked.limit);
    if (!next || res.rows.size() >= call.asked.limit
        || node_call::clock::now() >= end) {
      add_next_fact(res, next ? cursor_text(*next) : "");
      co_return with_read_facts(std::move(res), {}, call.stale() || is_partial);
    }
    query.after = *next;
  }
}

} // namespace

void add_names_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "names";
  x.usage = "TEXT";
  x.sentence = "Find the users and groups whose name contains a text";
  x.example = "names Ann";
  x.arguments_min = x.arguments_max = 1;
  x.options = {after_option};
  x.run = as_call(of, run_names);
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
