#include "storage/backup/restore/descent.hpp"

#include <algorithm>
#include <optional>
#include <tuple>

namespace jindou::storage {

namespace {

/// Returns whether `y` is still as it was when `x` began, or nothing if `x`
/// does not know `y`.
std::optional<bool> has_ended_before(const restorable_span& y,
                                     const restorable_span& x) {
  if (y.id.empty())
    return std::nullopt;
  for (const auto& one : x.descent.earlier)
    if (one.id == y.id)
      return y.end <= one.end;
  if (x.descent.predecessor == y.id)
    return y.position != 0 && y.position <= x.descent.position;
  return std::nullopt;
}

/// The rule for backups without a log, and for the log of release 0.10.0.
/// Without a known gap, `x` can be the span of a copy of the data directory.
bool continues_store(const restorable_span& x, const restorable_span& y) {
  const auto rank = [](const restorable_span& of) {
    return std::tuple{of.position, !of.ends_at_gap, of.bases_ms.back()};
  };
  return x.data_uuid == y.data_uuid && (y.ends_at_gap || y.end.bytes == 0)
         && rank(x) > rank(y);
}

} // namespace

bool share_cluster(const restorable_span& x, const restorable_span& y) {
  return x.cluster() != 0 && x.cluster() == y.cluster();
}

bool supersedes(const restorable_span& x, const restorable_span& y) {
  if (!x.id.empty() && x.id == y.id) {
    const auto rank = [](const restorable_span& of) {
      return std::tie(of.end, of.uploaded_ms, of.bases_ms.back(), of.history);
    };
    return !(x.is_fork && y.is_fork) && rank(x) > rank(y);
  }
  if (share_cluster(x, y) || has_ended_before(x, y).has_value())
    return false;
  return has_ended_before(y, x).value_or(!(x.tally && y.tally)
                                         && continues_store(x, y));
}

std::vector<const restorable_span*>
unsuperseded(const std::vector<const restorable_span*>& all) {
  const auto has_successor = [&all](const restorable_span* y, bool is_peer) {
    return std::ranges::any_of(all, [&](const auto* x) {
      return supersedes(*x, *y) && !(is_peer && share_cluster(*x, *y));
    });
  };
  auto res = all;
  // A restore from one member's backups does not see those of the others.
  std::erase_if(res, [&](const restorable_span* y) {
    return has_successor(y, false)
           || std::ranges::any_of(all, [&](const auto* peer) {
                return share_cluster(*peer, *y) && y->position <= peer->position
                       && has_successor(peer, true);
              });
  });
  return res;
}

backup_log::history_descent
descent_after(const restorable_span& from,
              const std::vector<restorable_span>& all) {
  backup_log::history_descent res{.predecessor = from.id,
                                  .ancestors = from.descent.ancestors};
  for (const auto& x : all) {
    if (!x.id.empty())
      res.add_earlier(x.id, x.end);
    if (share_cluster(x, from))
      res.add_ancestor(x.data_uuid);
  }
  res.add_ancestor(from.data_uuid);
  return res;
}

} // namespace jindou::storage
