#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/stored/social_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "messages/chat/search/search_text.hpp"

#include <chrono>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// Names have no index. So one command reads pages for this time, and returns a
/// cursor. The applier applies entries between the pages.
constexpr std::chrono::milliseconds name_search_time{500};

void add_name_matches(table& to, const browsed& page) {
  for (const auto& x : page.profiles)
    if (x.key.type == channel_type::person)
      to.rows.push_back({"user", x.key.id, "", x.name});
    else
      to.rows.push_back({"channel", "", spell(x.key), x.name});
}

waiting<table> run_names(shell_call& call) {
  const auto& text = call.asked.arguments[0];
  if (search::terms_of(text).empty())
    co_return ended(outcome::usage, "the text to find is empty");
  browse query{browse::subject::profiles, {0, text}};
  if (auto fault = read_page_options(call.asked, query))
    co_return *std::move(fault);
  table res;
  res.columns = {{"kind"}, {"uid"}, {"channel"}, {"name"}};
  const auto end = node_call::clock::now() + name_search_time;
  for (auto is_partial = false;;) {
    query.limit = call.asked.limit - res.rows.size();
    CO_TRY_READ(page, co_await call.read(query));
    is_partial = is_partial || page.partial;
    add_name_matches(res, page);
    const auto& next = page.next;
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
