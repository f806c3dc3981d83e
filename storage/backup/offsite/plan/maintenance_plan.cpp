#include "storage/backup/offsite/plan/maintenance_plan.hpp"

#include "storage/backup/offsite/plan/live_history.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace jindou::storage::offsite {

namespace {

/// Returns the id of the base to which `x` belongs, or nothing.
std::optional<std::uint64_t> base_id_of(const stored_object& x) {
  if (const auto* piece = x.as<base_piece>())
    return piece->base;
  if (const auto* mark = x.as<check_mark>())
    return mark->base;
  if (const auto* head = x.as<base_head>())
    return head->base;
  return std::nullopt;
}

/// The bases and the segments that stay.
class needed_objects {
public:
  /// Keeps the bases that `stays` accepts, and the log after the first of them.
  void keep(const offsite_span& span, const auto& stays) {
    auto first = UINT64_MAX;
    for (const auto& x : span.bases)
      if (stays(x)) {
        bases_.insert(x.head().base);
        first = std::min(first, x.head().segment);
      }
    for (const auto& x : span.segments)
      if (x.first().segment >= first) {
        segments_.emplace(span.chain(), x.first().segment_id);
        objects_.insert(x.parts.begin(), x.parts.end());
      }
  }

  bool has(const stored_object& x) const {
    const auto base = base_id_of(x);
    return base ? bases_.contains(*base) : objects_.contains(&x);
  }

  bool has_segment_of(const log_part& x) const {
    return segments_.contains({x.chain, x.segment_id});
  }

private:
  std::set<std::uint64_t> bases_;
  std::set<std::pair<std::uint64_t, std::uint64_t>> segments_;
  std::set<const stored_object*> objects_;
};

void add_to(deletion& to, const stored_object& x) {
  (x.as<base_head>() != nullptr ? to.heads : to.others).push_back(&x);
}

/// Returns the newest proved base from which the kept history can begin.
/// The times of other chains can be from a wrong clock, so `own` comes first.
const base_head* covering_base(const std::vector<offsite_span>& spans,
                               const offsite_span& own, std::uint64_t now_ms) {
  const auto rank = [&own](const base_head& x) {
    return std::pair{x.chain == own.chain(), x.made_ms};
  };
  const base_head* res = nullptr;
  for (const auto& span : spans)
    for (const auto& x : span.bases)
      if (span.data_uuid() == own.data_uuid() && is_proved(x)
          && x.head().made_ms + history_kept_ms <= now_ms
          && (res == nullptr || rank(x.head()) > rank(*res)))
        res = &x.head();
  return res;
}

/// Decides about each object of one data directory.
class expiry {
public:
  expiry(const object_list& all, const std::vector<offsite_span>& spans,
         const offsite_span& own, std::uint64_t now_ms)
      : own_(own), cover_(covering_base(spans, own, now_ms)), now_ms_(now_ms) {
    for (const auto& span : spans)
      chain_ends_[span.chain()]
        = std::max(chain_ends_[span.chain()], span.end_ms());
    // The node's own span never loses its last proved base to another span.
    auto own_first = own.bases.front().object;
    for (const auto& x : own.bases)
      own_first = is_proved(x) ? x.object : own_first;
    for (const auto& span : spans)
      needed_.keep(span, [&](const stored_base& x) {
        return x.object == own_first || !is_covered(x.head());
      });
    for (const auto& x : bases_in(all))
      whole_.insert(x.head().base);
    for (const auto& x : all)
      if (x.as<settings_copy>() != nullptr && cover_ != nullptr
          && x.run.data_uuid == own.data_uuid()
          && x.written_ms <= cover_->made_ms)
        settings_from_ms_ = std::max(settings_from_ms_, x.written_ms);
  }

  /// True if `x` goes together with the files that only it needs.
  bool is_old(const stored_object& x) const {
    if (needed_.has(x))
      return false;
    if (const auto* part = x.as<log_part>())
      return !needed_.has_segment_of(*part)
             && precedes_cover(part->chain, part->segment, part->until_ms);
    // Another node can be uploading a base, and be unknown so far.
    const auto base = base_id_of(x);
    return base
           && (whole_.contains(*base) || is_abandoned(x)
               || (cover_ != nullptr && is_from_future(x, now_ms_)));
  }

  bool is_needless(const stored_object& x) const {
    if (const auto* part = x.as<log_part>())
      return !needed_.has(x) && is_replaced(*part);
    if (x.as<settings_copy>() != nullptr)
      return x.written_ms < settings_from_ms_;
    return x.as<object_draft>() != nullptr && is_abandoned(x);
  }

private:
  /// Within a chain, the order of the log also holds after a wrong clock.
  bool precedes_cover(std::uint64_t chain, std::uint64_t segment,
                      std::uint64_t time_ms) const {
    if (cover_ == nullptr)
      return false;
    if (chain == cover_->chain && segment != cover_->segment)
      return segment < cover_->segment || time_ms < cover_->made_ms;
    if (chain != cover_->chain && chain == own_.chain())
      return false;
    return time_ms < cover_->made_ms || is_outlived(chain, time_ms);
  }

  /// True for a chain that has ended before the own one began, whatever its
  /// times say. Only a time that can be right keeps it for the usual week.
  bool is_outlived(std::uint64_t chain, std::uint64_t time_ms) const {
    if (cover_->chain != own_.chain() || chain == own_.chain())
      return false;
    const auto known = chain_ends_.find(chain);
    const auto end_ms = known == chain_ends_.end() ? time_ms : known->second;
    return end_ms > now_ms_ + day_ms || end_ms + history_kept_ms <= now_ms_;
  }

  bool is_covered(const base_head& x) const {
    return precedes_cover(x.chain, x.segment, x.made_ms);
  }

  bool is_abandoned(const stored_object& x) const {
    return x.written_ms + day_ms < now_ms_;
  }

  /// True if other parts of the node's own span have all its bytes.
  bool is_replaced(const log_part& x) const {
    return x.chain == own_.chain() && needed_.has_segment_of(x)
           && own_.reaches({x.segment_id, x.to});
  }

  const offsite_span& own_;
  const base_head* cover_;
  std::uint64_t now_ms_;
  needed_objects needed_;
  std::map<std::uint64_t, std::uint64_t> chain_ends_;
  std::set<std::uint64_t> whole_;
  std::uint64_t settings_from_ms_ = 0;
};

/// Returns when the oldest text in `x` was not yet erased, or nothing.
std::optional<std::uint64_t> text_time_of(const stored_object& x) {
  if (const auto* part = x.as<log_part>())
    return part->until_ms;
  if (const auto* head = x.as<base_head>())
    return head->made_ms;
  if (x.as<base_piece>() != nullptr)
    return x.written_ms;
  return std::nullopt;
}

/// Adds the settings of the runs that lose all their other objects. Such a run
/// then no longer counts as a second writer.
void add_last_settings(deletion& to, const object_list& all) {
  std::set<const stored_object*> gone{to.heads.begin(), to.heads.end()};
  gone.insert(to.others.begin(), to.others.end());
  std::set<run_id> runs;
  for (const auto* x : gone)
    runs.insert(x->run);
  for (const auto& x : all)
    if (x.as<settings_copy>() == nullptr && !gone.contains(&x))
      runs.erase(x.run);
  for (const auto& x : all)
    if (x.as<settings_copy>() != nullptr && runs.contains(x.run))
      add_to(to, x);
}

deletion objects_of_span(const offsite_span& span, const object_list& all,
                         const std::vector<offsite_span>& spans) {
  const auto every = [](const stored_base&) { return true; };
  needed_objects its;
  its.keep(span, every);
  needed_objects others;
  auto is_alone = true;
  for (const auto& x : spans)
    if (&x != &span && x.data_uuid() == span.data_uuid()) {
      others.keep(x, every);
      is_alone = false;
    }
  if (is_alone)
    return objects_of(span.data_uuid(), all);
  deletion res{span.data_uuid(), {}, true};
  for (const auto& x : all) {
    const auto* part = x.as<log_part>();
    if (part != nullptr
          ? its.has_segment_of(*part) && !others.has_segment_of(*part)
          : its.has(x) && !others.has(x))
      add_to(res, x);
  }
  add_last_settings(res, all);
  return res;
}

} // namespace

deletion objects_of(const std::string& data_uuid, const object_list& all) {
  deletion res{data_uuid, {}, true, {}, true};
  for (const auto& x : all)
    if (x.run.data_uuid == data_uuid)
      add_to(res, x);
  return res;
}

bool is_base_due(const offsite_span& span, const local_base& x) {
  const auto& last = span.bases.back();
  const auto made_ms = last.head().made_ms;
  if (x.segment < last.head().segment
      || (x.segment == last.head().segment && x.begun_ms <= made_ms))
    return false;
  // The last base lies in the future if the clock was ahead.
  if (x.begun_ms >= made_ms + base_interval_ms || made_ms > x.begun_ms + day_ms
      || (last.head().is_partial != 0 && !x.is_partial))
    return true;
  std::uint64_t base_bytes = 0;
  for (const auto* piece : last.pieces)
    base_bytes += piece->bytes;
  std::uint64_t log_bytes = 0;
  for (const auto& y : span.segments)
    if (y.first().segment >= last.head().segment
        && y.first().segment < x.segment)
      log_bytes += y.bytes;
  return log_bytes > std::max(base_bytes, outgrowing_log_bytes_min);
}

std::uint64_t start_of_run(const object_list& all, const std::string& data_uuid,
                           std::uint64_t now_ms) {
  auto res = now_ms;
  for (const auto& x : all)
    if (x.run.data_uuid == data_uuid && !is_from_future(x, now_ms))
      res = std::max(res, x.written_ms + 1);
  return res;
}

bool has_second_writer(const object_list& all, const run_id& own,
                       std::uint64_t now_ms, const std::set<run_id>& known) {
  std::map<run_id, std::uint64_t> last_writes{{own, UINT64_MAX}};
  for (const auto& x : all)
    if (x.run.data_uuid == own.data_uuid && !is_from_future(x, now_ms)
        && x.written_ms + run_silence_max_ms > now_ms)
      last_writes[x.run] = std::max(last_writes[x.run], x.written_ms);
  // The map has the runs in the order of their starts.
  std::uint64_t busy_until = 0;
  std::uint64_t unknown_until = 0;
  for (const auto& [run, last] : last_writes) {
    const auto is_known = known.contains(run);
    if (run.started_ms <= (is_known ? unknown_until : busy_until))
      return true;
    busy_until = std::max(busy_until, last);
    unknown_until = is_known ? unknown_until : last;
  }
  return false;
}

deletion expired_objects(const object_list& all,
                         const std::vector<offsite_span>& spans,
                         const offsite_span& own, std::uint64_t now_ms) {
  const expiry rules{all, spans, own, now_ms};
  deletion res{own.data_uuid()};
  for (const auto& x : all) {
    if (x.run.data_uuid != res.data_uuid)
      continue;
    const auto is_old = rules.is_old(x);
    res.has_files = res.has_files || is_old;
    if (is_old || rules.is_needless(x))
      add_to(res, x);
  }
  return res;
}

jindou::result<deletion, std::string> removal_of(const std::string& name,
                                                 const object_list& all,
                                                 std::uint64_t current_history,
                                                 std::uint64_t now_ms) {
  const auto spans = spans_in(all);
  const auto span = std::ranges::find(spans, name, &offsite_span::name);
  auto res = span == spans.end() ? objects_of(name, all)
                                 : objects_of_span(*span, all, spans);
  if (span == spans.end() && res.is_empty())
    return "the off-site copy has no history " + name
           + ". --list-backups shows the names";
  if (may_be_live(res, all, now_ms))
    return "a node may still be writing the history " + name
           + ". Stop that node. If it is lost, wait until 9 days after its "
             "last upload";
  const auto is_current = [current_history](const stored_object* x) {
    return x->as<base_head>()->history == current_history;
  };
  if (res.is_whole ? std::ranges::any_of(res.heads, is_current)
                   : name == id_text(current_history))
    return name + " is the current history of this node";
  return res;
}

std::uint64_t next_expiry(const std::vector<offsite_span>& spans,
                          const std::string& data_uuid, std::uint64_t now_ms) {
  auto res = UINT64_MAX;
  std::set<const stored_object*> bases;
  for (const auto& span : spans)
    for (const auto& x : span.bases)
      if (span.data_uuid() == data_uuid) {
        bases.insert(x.object);
        const auto time = x.head().made_ms + history_kept_ms;
        res = is_proved(x) && time > now_ms ? std::min(res, time) : res;
      }
  return bases.size() > 1 ? res : UINT64_MAX;
}

std::vector<object_refs> parts_to_join(const offsite_span& own) {
  std::vector<object_refs> res;
  // The last segment still grows.
  for (std::size_t i = 0; i + 1 < own.segments.size(); ++i) {
    res.emplace_back();
    for (const auto* x : own.segments[i].parts) {
      if (!res.back().empty()
          && x->as<log_part>()->to - res.back().front()->as<log_part>()->from
               > piece_bytes)
        res.emplace_back();
      res.back().push_back(x);
    }
  }
  std::erase_if(res, [](const auto& x) { return x.size() < 2; });
  return res;
}

log_part joined_part(const object_refs& parts) {
  auto res = *parts.back()->as<log_part>();
  res.from = parts.front()->as<log_part>()->from;
  for (const auto* x : parts)
    res.flags |= x->as<log_part>()->flags & log_part::names_files;
  return res;
}

std::optional<oldest_history>
oldest_in(const object_list& all, const std::vector<offsite_span>& spans) {
  std::optional<oldest_history> res;
  for (const auto& x : all)
    if (const auto time = text_time_of(x);
        time && (!res || *time < res->since_ms))
      res = {x.run.data_uuid, *time};
  const offsite_span* first = nullptr;
  for (const auto& x : spans)
    if (x.data_uuid() == res->name
        && (first == nullptr
            || x.bases[0].head().made_ms < first->bases[0].head().made_ms))
      first = &x;
  if (first != nullptr)
    res->name = first->name;
  return res;
}

} // namespace jindou::storage::offsite
