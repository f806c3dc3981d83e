#include "storage/backup/offsite/upload/chain_keeper.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/offsite/format/log_parts.hpp"
#include "storage/backup/offsite/format/span_facts.hpp"
#include "storage/backup/offsite/upload/ancestor_removal.hpp"
#include "storage/backup/offsite/upload/removal.hpp"
#include "storage/log.hpp"

#include <algorithm>
#include <tuple>

namespace jindou::storage::offsite {

namespace {

/// The node lists the copy this often, also when it is idle.
constexpr std::uint64_t listing_interval_ms = 300'000;

/// Long work stops for the next listing after this time, and then continues.
constexpr std::uint64_t round_time_max_ms = 120'000;

/// This error only ends a round.
constexpr auto round_is_over = fault::locked;

/// The operator can ask for a second upload of the same backup.
const stored_base& newest_base_of(const offsite_span& span) {
  return *std::ranges::max_element(span.bases, {}, [](const stored_base& x) {
    return std::tuple{x.head().segment, x.head().made_ms, x.object->written_ms};
  });
}

} // namespace

bool chain_keeper::is_due(const maintenance_facts& x) const {
  return state_.loss.empty()
         && (archive_.now_ms() >= due_ms_
             || has_passed(listing_interval_ms, listed_ms_)
             || x.tip.segment != listed_segment_
             || x.pauses_deletions != listed_in_pause_ || wants_base(x)
             || base_to_check(x) != nullptr);
}

result<void> chain_keeper::run_round(const maintenance_facts& x) {
  has_changed_ = state_.has_progress = false;
  state_.damage.clear();
  auto res = survey(x);
  if (res)
    for (const auto task :
         {&chain_keeper::audit_files, &chain_keeper::upload_base,
          &chain_keeper::check_base, &chain_keeper::delete_expired,
          &chain_keeper::join_parts, &chain_keeper::read_back}) {
      if (has_changed_ || !state_.loss.empty())
        break;
      auto done = (this->*task)(x);
      if (!done && done.error().what == round_is_over)
        has_changed_ = true;
      else if (res)
        res = std::move(done);
    }
  if (!res || has_changed_)
    due_ms_ = 0;
  return res;
}

/// It is also true if the clock has gone back.
bool chain_keeper::has_passed(std::uint64_t time_ms,
                              std::uint64_t since_ms) const {
  const auto now = archive_.now_ms();
  return now < since_ms || now >= since_ms + time_ms;
}

result<void> chain_keeper::step() {
  if (!std::exchange(state_.has_progress, true))
    first_step_ms_ = archive_.now_ms();
  if (has_passed(round_time_max_ms, first_step_ms_))
    return failure(round_is_over, {});
  return {};
}

/// The tip is from before the listing, so the listing must reach it.
result<void> chain_keeper::survey(const maintenance_facts& x) {
  TRY(listed, archive_.history());
  objects_ = std::move(listed);
  hide_damaged();
  spans_ = spans_in(objects_);
  span_ = nullptr;
  for (const auto& y : spans_)
    if (y.chain() == own_.chain && y.reaches(x.tip.end))
      span_ = &y;
  note_losses(x);
  const auto now = archive_.now_ms();
  state_.has_base = span_ != nullptr;
  state_.is_checked = span_ != nullptr && newest_base_of(*span_).is_checked;
  state_.has_files
    = span_ != nullptr
      && std::ranges::any_of(span_->bases, &stored_base::is_checked);
  state_.has_second_writer = finds_second_writer(now);
  state_.oldest = oldest_in(objects_, spans_);
  listed_ms_ = now;
  listed_segment_ = x.tip.segment;
  listed_in_pause_ = x.pauses_deletions;
  due_ms_ = next_expiry(spans_, own_.run.data_uuid, now);
  return {};
}

/// A run that has begun with a wrong clock seems to overlap with later ones.
bool chain_keeper::finds_second_writer(std::uint64_t now_ms) {
  if (!has_second_writer(objects_, own_.run, now_ms))
    return false;
  restorable_span facts;
  return span_ == nullptr || !read_span_facts(archive_, *span_, facts)
         || has_second_writer(
           objects_, own_.run, now_ms,
           known_runs(objects_, spans_, *span_, own_.run, facts.descent));
}

/// The place of a later base is known when the log has passed its time.
bool chain_keeper::wants_base(const maintenance_facts& x) const {
  if (!x.newest || x.newest->path == rejected_
      || !x.tip.place_before(x.newest->segment))
    return false;
  const auto is_first = x.tip.end == log_place{} && span_ == nullptr;
  return (is_first || x.tip.until_ms >= x.newest->seen_ms)
         && (span_ == nullptr || state_.needs_base
             || is_base_due(*span_, *x.newest));
}

result<void> chain_keeper::upload_base(const maintenance_facts& x) {
  if (!upload_ && !wants_base(x))
    return {};
  auto done = upload_ ? result<void>{} : begin_upload(x);
  if (done)
    done = upload_->run(archive_, own_.run, [this] { return step(); });
  if (!done && !is_loss(done.error()))
    return done;
  if (done) {
    storage::log().info(
      "[offsite-base-uploaded] the backup {} is in the off-site "
      "copy",
      upload_->dir());
    has_changed_ = state_.has_base = true;
    state_.is_checked = state_.needs_base = false;
  } else {
    rejected_ = upload_ ? upload_->dir() : x.newest->path;
  }
  upload_.reset();
  return done;
}

result<void> chain_keeper::begin_upload(const maintenance_facts& x) {
  TRY(manifest, read_manifest(x.newest->path));
  upload_.emplace(x.newest->path, manifest,
                  base_head{.base = random_id(),
                            .made_ms = manifest.made,
                            .node = own_.node,
                            .history = own_.history,
                            .chain = own_.chain,
                            .segment = x.newest->segment,
                            .place = *x.tip.place_before(x.newest->segment),
                            .is_partial = manifest.files.is_partial ? 1U : 0U});
  return {};
}

/// The files that arrived during a backup are in the log too. So the check
/// waits until their own lane has them.
const stored_base*
chain_keeper::base_to_check(const maintenance_facts& x) const {
  if (span_ == nullptr)
    return nullptr;
  const auto& last = newest_base_of(*span_);
  const auto time_ms = std::min(last.head().made_ms, listed_ms_);
  return last.is_checked || x.tip.until_ms < time_ms ? nullptr : &last;
}

result<void> chain_keeper::check_base(const maintenance_facts& x) {
  const auto* base = base_to_check(x);
  if (base == nullptr)
    return {};
  if (std::exchange(checking_, base->head().base) != base->head().base)
    check_ = {};
  const auto read = check_.run(
    archive_, *base, [](base_file, std::string_view) { return result<void>{}; },
    [this] { return step(); });
  if (!read && is_loss(read.error())) {
    state_.loss = "a base has failed its check: " + text_of(read.error());
    return may_delete(x) ? archive_.remove(base->object->name) : result<void>{};
  }
  auto done = read ? upload_files_of(*base, x) : read.error();
  if (done)
    done = archive_.add(own_.run, check_mark{checking_}, {}, {});
  has_changed_ = static_cast<bool>(done);
  return done;
}

result<void> chain_keeper::upload_files_of(const stored_base& base,
                                           const maintenance_facts& x) {
  const user_files files{archive_, own_.run.data_uuid};
  TRY(known, files.list());
  for (const auto& key : x.files_waiting)
    known.insert(files.id_of(key));
  std::size_t missing = 0;
  TRY(each_file_of_base(
    archive_, base.pieces, [&](const listed_file& y) -> result<void> {
      if (known.contains(files.id_of(y.key)))
        return {};
      TRY(found, files.upload(y.key, &y.sum, x.file_folders));
      missing += found ? 0 : 1;
      return found ? step() : result<void>{};
    }));
  report_missing_files(missing);
  return {};
}

bool chain_keeper::may_delete(const maintenance_facts& x) const {
  return span_ != nullptr && !x.pauses_deletions && !state_.has_second_writer;
}

result<void> chain_keeper::delete_expired(const maintenance_facts& x) {
  if (!may_delete(x))
    return {};
  const auto time_for = [&](std::uint64_t age_ms) {
    return std::min(archive_.now_ms(),
                    deletion_time(x.clock, objects_, own_.run, age_ms));
  };
  auto plan
    = expired_objects(objects_, spans_, *span_, time_for(history_kept_ms));
  std::erase_if(plan.others, [this](const stored_object* y) {
    const auto* piece = y->as<base_piece>();
    return upload_ && piece != nullptr && piece->base == upload_->id();
  });
  if (plan.is_empty() && x.files_waiting.empty()) {
    const auto now = time_for(ancestor_silence_ms);
    TRY(earlier, replaced_ancestor(
                   archive_, silent_ancestor(objects_, spans_, x.restored, now),
                   *span_));
    plan = std::move(earlier);
  }
  if (plan.is_empty())
    return {};
  known_bases_.clear();
  TRY(carry_out(archive_, plan));
  // A proxy can answer each deletion with a success.
  const auto& first = (plan.heads.empty() ? plan.others : plan.heads)[0]->name;
  if (std::exchange(deleted_, first) == first)
    return failure(fault::io, "the object " + first
                                + " is still there after its deletion");
  has_changed_ = true;
  return {};
}

/// The next round deletes the parts.
result<void> chain_keeper::join_parts(const maintenance_facts& x) {
  if (!may_delete(x))
    return {};
  for (const auto& parts : parts_to_join(*span_)) {
    TRY(join(parts));
    has_changed_ = true;
    TRY(step());
  }
  return {};
}

/// It reads the parts from the store, which also proves them.
result<void> chain_keeper::join(const object_refs& parts) {
  const auto whole = joined_part(parts);
  opened_object sum;
  const auto done = each_piece_of_log(archive_, parts, whole.to,
                                      [&sum](const opened_object& x) {
                                        if (sum.content.empty())
                                          sum.previous = x.previous;
                                        sum.content += x.content;
                                        return result<void>{};
                                      });
  if (!done && done.error().what == fault::corrupt)
    state_.loss = text_of(done.error());
  const auto name = archive_.new_name(own_.run, whole);
  TRY(done);
  TRY(archive_.put(name, sum.previous, sum.content));
  // No later round may take an unproved object for the parts.
  const auto read = archive_.get(name);
  if (read)
    return {};
  TRY(archive_.remove(name));
  return read.error();
}

} // namespace jindou::storage::offsite
