#include "actors/inspection/port/merged_why.hpp"

#include "actors/inspection/trace_queries/webhook_story.hpp"
#include "actors/inspection/trace_queries/why_table.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace jindou::actors::inspection {

namespace {

cause cause_in(const node_answer& x) {
  return cause_named(fact_in(x.said, "answer"));
}

/// A stored message counts more than an attempt that has failed on another
/// node.
auto rank_of_why(const node_answer& x) {
  return std::tuple{!has_failed(x), !fact_in(x.said, "seq").empty(),
                    cause_in(x)};
}

/// Returns why `x` cannot confirm that it has not delivered the message, or "".
std::string doubt_of(const node_answer& x, cause best) {
  if (has_failed(x))
    return "silent";
  if (cause_in(x) > cause::outcome_unknown || cause_in(x) == best)
    return "";
  const auto because = fact_in(x.said, "unknown_because");
  return because.empty() || because == "not_found" ? "traces" : because;
}

std::string first_doubt(const std::vector<node_answer>& all, cause best) {
  for (const auto& x : all)
    if (auto res = doubt_of(x, best); !res.empty())
      return res;
  return "";
}

} // namespace

table merged_why(std::vector<node_answer> all, const request& asked,
                 bool whole) {
  auto& best = *std::ranges::max_element(all, {}, rank_of_why);
  const auto why = cause_in(best);
  if (why == cause::no_such_message
      || (denies_delivery(why) && fact_in(best.said, "about") != "sender")) {
    const auto doubt = whole ? first_doubt(all, why) : "one_node";
    if (!doubt.empty())
      withdraw_answer(best.said, doubt);
  }
  for (const auto& x : all)
    if (fact_in(x.said, "seq") == fact_in(best.said, "seq"))
      adopt_webhook_story(best.said, x.said);
  if (&best != &all.front())
    std::swap(best, all.front());
  return merged(std::move(all), asked);
}

std::optional<request> request_for_unstored(const std::vector<node_answer>& all,
                                            request asked) {
  const auto& best = std::ranges::max_element(all, {}, rank_of_why)->said;
  const auto accepted = fact_in(best, "accepted");
  if (accepted.empty() || asked.options.contains("accepted"))
    return std::nullopt;
  asked.arguments[1] = fact_in(best, "message_id");
  asked.options["accepted"] = accepted;
  return asked;
}

} // namespace jindou::actors::inspection
