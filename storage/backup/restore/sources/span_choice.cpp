#include "storage/backup/restore/sources/span_choice.hpp"

#include "messages/basics/try.hpp"
#include "messages/system/time.hpp"
#include "messages/text/visible_text.hpp"
#include "storage/backup/restore/descent.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <array>
#include <optional>
#include <tuple>
#include <utility>

namespace jindou::storage {

namespace {

std::uint64_t begin_of_span(const restorable_span& x) {
  return x.bases_ms.front();
}

/// Returns the last moment before `time_ms` if the member was absent then. The
/// cluster can also have gone on after the end of a member's history.
std::optional<std::uint64_t> absent_since(const restorable_span& x,
                                          std::uint64_t time_ms) {
  if (x.cluster() == 0)
    return std::nullopt;
  if (const auto found = x.tally->absence_at(time_ms))
    return found->from_ms;
  return time_ms > x.end_ms ? std::optional{x.end_ms} : std::nullopt;
}

/// Returns why `x` is not the state at the wanted time, or "".
std::string objection_to(const chosen_moment& x, const wanted_moment& wanted) {
  if (!wanted.until_ms)
    return "";
  const auto time = moment_text(*wanted.until_ms);
  const auto is_after_end = *wanted.until_ms > x.until_ms;
  if (is_after_end && *wanted.until_ms > wanted.now_ms)
    return time
           + " is in the future. Check the time zone, or leave out "
             "--restore-until for the newest moment";
  if (x.precedes_gap)
    return "no backup has the state of " + time
           + ", because the log has a gap. The last moment before it is "
           + moment_text(x.until_ms);
  if (const auto since = absent_since(x.span, *wanted.until_ms))
    return fmt::format("the history {} lacks {}, because node {} was absent or "
                       "behind, or has written nothing since. Its last moment "
                       "before that is {}",
                       visible(x.span.history), time, x.span.node,
                       moment_text(*since));
  return "";
}

/// Of the members of a cluster, the one with the longest log is the best.
bool is_worse_member(const chosen_moment& x, const chosen_moment& y) {
  const auto rank = [](const chosen_moment& of) {
    return std::tuple{of.span.position, !of.span.ends_at_gap, of.span.end_ms};
  };
  return rank(x) < rank(y);
}

bool are_of_one_service(const std::vector<chosen_moment>& all) {
  return all.size() == 1
         || std::ranges::all_of(all, [&all](const chosen_moment& x) {
              return x.span.cluster() != 0
                     && x.span.cluster() == all[0].span.cluster();
            });
}

std::string ambiguity_text(const std::vector<chosen_moment>& all) {
  std::string names;
  for (const auto& x : all)
    names += (names.empty() ? "" : ", ") + visible(x.span.history);
  return "more than one history can be meant: " + names
         + ". None of them continues the others, as after a rehearsal or a "
           "copy. Add --history with the one of your real service";
}

} // namespace

span_choice::span_choice(std::vector<restorable_span> all)
    : all_(std::move(all)) {
  std::ranges::stable_sort(all_, {}, begin_of_span);
}

bool span_choice::is_followed_by_gap(const restorable_span& x) const {
  return x.ends_at_gap
         || std::ranges::any_of(all_, [&x](const restorable_span& other) {
              return other.data_uuid == x.data_uuid
                     && begin_of_span(other) > x.end_ms;
            });
}

/// A span that has begun counts even if it ends earlier, because an idle node
/// writes nothing.
jindou::result<std::vector<chosen_moment>, std::string>
span_choice::unsuperseded_moments(const wanted_moment& x) const {
  const auto is_named = [&x](const restorable_span& span) {
    return x.history.empty() || span.history == x.history
           || span.id == x.history;
  };
  const auto oldest = std::ranges::find_if(all_, is_named);
  if (oldest == all_.end())
    return all_.empty() ? "there is no complete backup"
                        : "there is no history " + visible(x.history);
  const auto at = x.until_ms.value_or(UINT64_MAX);
  std::vector<const restorable_span*> begun;
  for (const auto& span : all_)
    if (is_named(span) && begin_of_span(span) <= at)
      begun.push_back(&span);
  if (begun.empty())
    return moment_text(at) + " is before the oldest moment, which is "
           + moment_text(begin_of_span(*oldest));
  const auto left = unsuperseded(begun);
  std::vector<chosen_moment> res;
  for (const auto* span : left.empty() ? begun : left)
    res.push_back({*span, std::min(at, span->end_ms),
                   at > span->end_ms && is_followed_by_gap(*span)});
  return res;
}

/// Names another member's history that has the moment.
std::string span_choice::advice_after(const chosen_moment& rejected,
                                      const wanted_moment& x) const {
  for (const auto& span : all_)
    if (span.cluster() != 0 && span.cluster() == rejected.span.cluster()
        && begin_of_span(span) <= *x.until_ms
        && !absent_since(span, *x.until_ms))
      return fmt::format(". Node {} has that moment: --history {}", span.node,
                         visible(span.history));
  return "";
}

jindou::result<std::vector<chosen_moment>, std::string>
span_choice::candidates(const wanted_moment& x) const {
  TRY(all, unsuperseded_moments(x));
  auto res = all;
  std::erase_if(res, [&x](const chosen_moment& one) {
    return !objection_to(one, x).empty();
  });
  if (res.empty()) {
    const auto& best = *std::ranges::max_element(all, is_worse_member);
    return objection_to(best, x) + advice_after(best, x);
  }
  return res;
}

jindou::result<chosen_moment, std::string>
span_choice::choose(const wanted_moment& x) const {
  TRY(usable, candidates(x));
  // A rehearsal must not win because the real service has a gap at that time.
  if (const auto all = *unsuperseded_moments(x); !are_of_one_service(all))
    return ambiguity_text(all);
  return *std::ranges::max_element(usable, is_worse_member);
}

std::string span_choice::table() const {
  using row = std::array<std::string, 8>;
  constexpr std::size_t uuid_digits = 8;
  std::vector<row> rows{{"HISTORY", "NODE", "STORE", "AFTER", "MESSAGES",
                         "BASES", "FROM", "UNTIL"}};
  for (const auto& x : all_)
    rows.push_back(
      {visible(x.history), std::to_string(x.node),
       visible(x.data_uuid.substr(0, uuid_digits)),
       x.descent.predecessor.empty() ? "-" : visible(x.descent.predecessor),
       x.tally ? std::to_string(x.tally->messages) : "-",
       std::to_string(x.bases_ms.size()), moment_text(begin_of_span(x)),
       moment_text(x.end_ms) + (is_followed_by_gap(x) ? ", then a gap" : "")});
  std::array<std::size_t, 7> widths{};
  for (const auto& x : rows)
    for (std::size_t i = 0; i < widths.size(); ++i)
      widths[i] = std::max(widths[i], x[i].size());
  std::string res;
  for (const auto& x : rows) {
    for (std::size_t i = 0; i < widths.size(); ++i)
      res += fmt::format("{:{}}  ", x[i], widths[i]);
    res += x.back() + '\n';
  }
  return res;
}

} // namespace jindou::storage
