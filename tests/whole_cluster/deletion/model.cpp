#include "tests/whole_cluster/deletion/model.hpp"

#include <algorithm>
#include <utility>

namespace jindou::whole::deletion {

namespace {

/// A message is stored or lost this long after the start of its call.
constexpr nanos storing_time_max = 1min;

nanos latest_storing_of(const post& x) {
  return std::min(x.sent.confirmed, x.sent.begin + storing_time_max);
}

/// Returns the time from which enough newer messages can have displaced `x`.
nanos displaced_from(const std::deque<post>& all, const post& x) {
  std::size_t newer = 0;
  for (const auto& other : all)
    if (other.in == x.in && &other != &x
        && latest_storing_of(other) > x.sent.begin
        && ++newer == x.in->max_count)
      return other.sent.begin;
  return far;
}

bool is_surely_displaced(const std::deque<post>& all, const post& x) {
  const auto newer = std::ranges::count_if(all, [&x](const post& other) {
    return other.in == x.in && other.sent.is_confirmed()
           && other.sent.begin > latest_storing_of(x);
  });
  return x.in->max_count != 0 && std::cmp_greater_equal(newer, x.in->max_count);
}

nanos life_of(const post& x) {
  return std::min(x.in->max_age, x.expires_after);
}

} // namespace

nanos model::needed_until(const post& x) const {
  if (!x.sent.is_confirmed())
    return {};
  return std::min({x.recall.begin, x.from->erasure.begin,
                   x.in->peer != nullptr ? x.in->peer->erasure.begin : far,
                   x.sent.begin + life_of(x) - clock_error,
                   displaced_from(posts, x)});
}

nanos model::needed_until(const file& of, const hold& x) const {
  if (!x.made.is_confirmed())
    return {};
  auto first_message = far;
  nanos last_use{};
  for (const auto& one : posts) {
    if (one.names != &of || one.in != x.in)
      continue;
    first_message = std::min(first_message, one.sent.begin);
    if (one.uses_file)
      last_use = std::max(last_use, needed_until(one));
  }
  const auto unsent_until
    = std::min(x.made.begin + unsent_age - clock_error, first_message);
  const auto released = x.is_tracked ? std::max(unsent_until, last_use) : far;
  return std::min(std::min(released, of.deletion.begin) + delete_delay
                    - clock_error,
                  of.from->erasure.begin);
}

nanos model::needed_until(const file& x) const {
  nanos res{};
  for (const auto& one : x.holds)
    res = std::max(res, needed_until(x, one));
  return res;
}

bool model::is_due(const post& x, nanos now) const {
  return x.recall.is_confirmed() || x.from->erasure.is_confirmed()
         || (x.in->peer != nullptr && x.in->peer->erasure.is_confirmed())
         || latest_storing_of(x) + life_of(x) + clock_error < now
         || is_surely_displaced(posts, x);
}

bool model::is_due(const file& x, nanos now) const {
  const auto keeps_it
    = [&](const post& one) { return one.names == &x && !is_due(one, now); };
  return x.from->erasure.is_confirmed() || x.deletion.is_confirmed()
         || (std::ranges::all_of(x.holds, &hold::is_tracked)
             && std::ranges::none_of(posts, keeps_it));
}

} // namespace jindou::whole::deletion
