#include "storage/backup/restore/sources/source_comparison.hpp"

#include "messages/system/time.hpp"
#include "messages/text/visible_text.hpp"
#include "storage/backup/restore/descent.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

namespace jindou::storage {

namespace {

/// A span with its source. `is_fork` is true if any source has such a fork.
struct sourced_span : restorable_span {
  /// Null for held data of which no source has a history.
  const source_content* source = nullptr;
  bool is_restorable = true;
  bool is_fork_in_source = false;
};

using sourced_spans = std::vector<sourced_span>;

sourced_spans spans_of_sources(const std::vector<source_content>& sources) {
  sourced_spans res;
  std::set<std::string> forked;
  for (const auto& source : sources) {
    for (const auto& x : source.spans) {
      res.push_back({x, &source, true, x.is_fork});
      if (x.is_fork)
        forked.insert(x.id);
    }
    for (const auto& x : source.remains)
      res.push_back({x, &source, false});
  }
  for (auto& x : res)
    x.is_fork = forked.contains(x.id);
  return res;
}

bool is_restored_from(const restorable_span& x,
                      const std::set<std::string>& stores) {
  return std::ranges::any_of(x.descent.ancestors, [&](const auto& uuid) {
    return stores.contains(uuid);
  });
}

/// A restore from the off-site copy cannot know the last seconds, which only
/// the lost machine has. Only the clocks tell them from a node that went on.
bool has_replaced(const restorable_span& x, const restorable_span& y) {
  return is_restored_from(x, {y.data_uuid}) && y.end_ms < x.bases_ms.front()
         && !share_cluster(x, y) && !supersedes(y, x);
}

/// Returns the spans in which the service has not ended.
std::vector<const sourced_span*> last_spans(const sourced_spans& all) {
  std::vector<const restorable_span*> spans;
  spans.reserve(all.size());
  for (const auto& x : all)
    spans.push_back(&x);
  const auto left = unsuperseded(spans);
  std::vector<const sourced_span*> res;
  for (const auto& y : all)
    if (std::ranges::count(left, &y) != 0
        && std::ranges::none_of(
          all, [&y](const auto& x) { return has_replaced(x, y); }))
      res.push_back(&y);
  return res;
}

/// Positions compare only within one cluster or one store.
bool is_behind(const restorable_span& x, const restorable_span& y) {
  return share_cluster(x, y) || x.data_uuid == y.data_uuid
           ? x.position < y.position
           : x.end_ms < y.end_ms;
}

/// Returns the longest copy of the history of `own`. The note of a data
/// directory can name the history of another store, or one that is gone.
sourced_span span_of_held(const held_data& own, sourced_spans all) {
  std::erase_if(all, [&](auto& x) { return x.data_uuid != own.data_uuid; });
  sourced_span res{{.history = {},
                    .data_uuid = own.data_uuid,
                    .bases_ms = {0},
                    .position = own.position}};
  const auto last = last_spans(all);
  const auto rank = [&](const sourced_span& x) {
    return std::tuple{!x.id.empty() && x.id == own.history,
                      std::ranges::count(last, &x), x.position, x.end};
  };
  if (!all.empty())
    res = *std::ranges::max_element(all, {}, rank);
  if (own.cluster != 0) {
    res.tally = res.tally.value_or(backup_log::history_tally{});
    res.tally->cluster = own.cluster;
  }
  return res;
}

/// Compares held data with the histories of its service.
class held_comparison {
public:
  held_comparison(const held_data& own, sourced_span self, sourced_spans all)
      : own_(own), self_(std::move(self)), all_(std::move(all)) {
    for (const auto& x : all_)
      if (share_cluster(x, self_))
        members_.insert(x.data_uuid);
    auto family = members_;
    family.insert(self_.descent.ancestors.begin(),
                  self_.descent.ancestors.end());
    std::erase_if(all_, [&family](const sourced_span& x) {
      return !family.contains(x.data_uuid) && !is_restored_from(x, family);
    });
    all_.push_back(self_);
  }

  /// Returns the histories that have something which the held data lacks.
  std::vector<std::pair<const sourced_span*, history_lead>> leads() const {
    const auto last = last_spans(all_);
    const auto has_ended = std::ranges::none_of(last, [this](const auto* x) {
      return is_own(*x) || share_cluster(*x, self_);
    });
    std::vector<std::pair<const sourced_span*, history_lead>> res;
    for (const auto* x : last)
      if (const auto why = lead_of(*x, has_ended); why && x->source != nullptr)
        res.emplace_back(x, *why);
    return res;
  }

private:
  bool is_own(const restorable_span& x) const {
    return x.data_uuid == self_.data_uuid && x.id == self_.id;
  }

  std::optional<history_lead> if_further(const restorable_span& x,
                                         history_lead why) const {
    return x.position > own_.position ? std::optional{why} : std::nullopt;
  }

  /// `has_ended` is true if another history has superseded the own one, and
  /// those of its cluster.
  std::optional<history_lead> lead_of(const sourced_span& x,
                                      bool has_ended) const {
    using enum history_lead;
    // Backups without a log and the log of release 0.10.0 show no rivalry.
    const auto can_compete = x.tally && !x.id.empty() && !self_.id.empty();
    if (is_own(x) && x.is_fork_in_source)
      return rival;
    if (x.data_uuid == self_.data_uuid)
      return is_own(x) || has_ended || !can_compete || share_cluster(x, self_)
               ? if_further(x, longer)
               : rival;
    if (share_cluster(x, self_))
      return own_.catches_up ? std::nullopt : if_further(x, other_member);
    if (has_ended && (supersedes(x, self_) || is_restored_from(x, members_)))
      return successor;
    return can_compete ? std::optional{rival} : std::nullopt;
  }

  const held_data& own_;
  sourced_span self_;
  sourced_spans all_;
  /// The own store, and the other stores of its cluster.
  std::set<std::string> members_{self_.data_uuid};
};

/// The local backups are faster to read, so they win if they have as much.
newest_history in_first_source(const sourced_span& x, history_lead why,
                               const sourced_spans& all) {
  const auto twin = std::ranges::find_if(all, [&x](const sourced_span& y) {
    return !x.id.empty() && y.id == x.id && y.is_restorable && !y.is_fork
           && x.position != 0 && y.position >= x.position;
  });
  const auto& res = twin == all.end() ? x : *twin;
  return {res.source->option, res.source->address, res, why, res.is_restorable};
}

std::optional<newest_history> newest_beside(const held_data& own,
                                            const sourced_span& self,
                                            const sourced_spans& all) {
  const held_comparison comparison{own, self, all};
  const auto leads = comparison.leads();
  if (leads.empty())
    return std::nullopt;
  const auto [span, why]
    = *std::ranges::max_element(leads, [](const auto& x, const auto& y) {
        const auto is_rival = x.second == history_lead::rival;
        return is_rival == (y.second == history_lead::rival)
                 ? is_behind(*x.first, *y.first)
                 : is_rival;
      });
  return in_first_source(*span, why, all);
}

std::optional<newest_history> newest_of_all(const sourced_spans& all) {
  const auto last = last_spans(all);
  if (last.empty())
    return std::nullopt;
  const auto* res = *std::ranges::max_element(
    last, [](const auto* x, const auto* y) { return is_behind(*x, *y); });
  return in_first_source(*res, history_lead::last, all);
}

std::string reason_of(const newest_history& x) {
  switch (x.why) {
  case history_lead::longer:
    return ", with later changes of the same store";
  case history_lead::other_member:
    return ", with later changes from another member";
  case history_lead::successor:
    return ", in which the service has gone on after a restore";
  case history_lead::rival:
    return x.span.is_fork ? ", which two nodes have continued"
                          : ", which another node has made from the same store";
  default:
    return ", which is the newest";
  }
}

} // namespace

held_data held_data_of(const restorable_span& x) {
  return {x.data_uuid,
          x.position == 0 ? held_data::unknown_position : x.position,
          x.cluster(), x.id};
}

std::string newest_history::text() const {
  return visible(fmt::format(
    "{} has the history {} until {}{}{}", option.empty() ? address : option,
    span.history, moment_text(span.end_ms), reason_of(*this),
    is_restorable ? "" : ". That history has no complete backup"));
}

std::string newest_history::advice() const {
  return is_restorable
           ? ". To restore it, use --restore-from " + visible(address)
           : "";
}

std::optional<newest_history>
newest_data(const std::optional<held_data>& own,
            const std::vector<source_content>& sources) {
  const auto all = spans_of_sources(sources);
  auto restorable = all;
  std::erase_if(restorable, [](const auto& x) { return !x.is_restorable; });
  if (!own)
    return newest_of_all(restorable);
  const auto self = span_of_held(*own, all);
  // Remains can link two histories, so a rival without them proves nothing.
  if (auto res = newest_beside(*own, self, restorable);
      res && res->why != history_lead::rival)
    return res;
  return newest_beside(*own, self, all);
}

backup_log::history_descent
descent_after(const held_data& own,
              const std::vector<source_content>& sources) {
  const auto all = spans_of_sources(sources);
  auto self = span_of_held(own, all);
  if (self.source == nullptr)
    self.id = own.history;
  return descent_after(self, {all.begin(), all.end()});
}

} // namespace jindou::storage
