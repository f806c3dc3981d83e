#include "storage/backup/log/log_keeper.hpp"

#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "storage/backup/base/folders/file_folder.hpp"
#include "storage/backup/log/entry_order.hpp"
#include "storage/backup/log/history/history_tip.hpp"
#include "storage/log.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace jindou::storage::backup_log {

namespace {

/// A start reads the last segment, and the off-site copy has an object for
/// each.
constexpr std::uint64_t segment_ms_max = 3'600'000;
constexpr std::uint64_t segment_bytes_max = 64 << 20;

constexpr std::uint64_t digest_interval_ms = 60'000;

/// The times of a history cannot go back. A smaller correction of the clock
/// only gives some entries the same time.
constexpr std::uint64_t clock_step_back_ms_max = 60'000;

/// A file can have waited for its copy since long before the last batch.
constexpr std::uint64_t unsaved_file_age_ms_max = 600'000;

/// True if another attempt cannot succeed either.
bool ends_history(const error& x) {
  using enum fault;
  return x.what == not_found || x.what == corrupt || x.what == foreign
         || x.what == locked || x.what == newer_schema;
}

void log_new_history(std::string_view why) {
  log().info("[backup-log-new-history] the backup log cannot continue its "
             "history, because {}. The node begins a new history, and makes a "
             "backup for it.",
             why);
}

/// Gives each batch the tally after it. `before` is that before the first.
void count_batches(history_tally before, std::vector<batch>& all) {
  const auto is_message = [](const shared_bytes& rec) {
    return is_message_record(record::peek(rec.span()));
  };
  for (auto& x : all) {
    for (const auto& run : x.runs) {
      before.position += run.records.size();
      before.messages += static_cast<std::uint64_t>(
        std::ranges::count_if(run.records, is_message));
    }
    x.tally = before;
  }
}

} // namespace

log_keeper::log_keeper(parts x)
    : parts_(std::move(x)), digested_(parts_.started_with.size()) {
  // nop
}

result<void> log_keeper::write(const request& x) {
  // The state checkpoints come first. So each entry that they cover has entered
  // the queue, unless it is from a snapshot or from before the start.
  auto replicas = read_replicas();
  auto taken = parts_.queue->take();
  auto done = replicas ? result<void>{} : replicas.error();
  if (done) {
    work all{x, *std::move(replicas), group_indexes(digested_.size()),
             std::move(taken.runs)};
    for (const auto& one : all.replicas)
      if (one.state.group < all.applied.size())
        all.applied[one.state.group] = one.state.index;
    done = write(all);
  }
  if (done)
    done = mark_segment(x);
  if (!done)
    writer_.reset();
  parts_.queue->settle(taken.up_to);
  return done;
}

void log_keeper::skip() {
  writer_.reset();
  parts_.queue->settle(parts_.queue->take().up_to);
}

result<std::vector<replica_checkpoint>> log_keeper::read_replicas() {
  if (!db_) {
    TRY(db, connection::open({.path = parts_.note.data_dir + "/store.db",
                              .read_only = true,
                              .cache_kib = 256}));
    db_.emplace(std::move(db));
  }
  return read_checkpoints(*db_);
}

result<void> log_keeper::write(work& x) {
  const auto now_ms = x.asked.now_ms;
  const auto newest = newest_indexes(x.applied, x.runs);
  const auto is_resumed = !writer_ || !writer_->is_in_place();
  if (is_resumed)
    TRY(resume(now_ms));
  if (!writer_)
    return begin_history(newest, x.asked);
  auto runs
    = continuation(writer_->last(), std::move(x.runs), x.applied, now_ms);
  TRY(is_whole, runs ? fill_holes(*db_, x.replicas, *runs) : false);
  const auto is_clock_back
    = now_ms + clock_step_back_ms_max < writer_->last_ms();
  if (!is_whole || is_clock_back) {
    TRY(end_at_gap(is_clock_back ? "the clock was set back"
                                 : "the store lacks the next entries",
                   x.asked));
    return begin_history(newest, x.asked);
  }
  // A member's groups catch up one by one, so only their arrival is one moment.
  return append(x, is_resumed && parts_.is_single_node ? dated_back(*runs)
                                                       : *std::move(runs));
}

/// Leaves `writer_` empty if there is no history to continue.
result<void> log_keeper::resume(std::uint64_t now_ms) {
  writer_.reset();
  TRY(id, parts_.note.read());
  if (id.empty())
    return {};
  auto found
    = history_writer::resume({parts_.log_folder, id}, parts_.data_uuid);
  if (!found && !ends_history(found.error()))
    return found.error();
  if (!found) {
    const auto& why = found.error();
    log_new_history(why.what == fault::foreign || why.what == fault::locked
                      ? why.context
                      : "it is missing or unreadable (" + why.context + ')');
    return {};
  }
  if (is_starting_
      && !std::ranges::equal(found->last(), parts_.started_with,
                             std::less_equal{})) {
    log_new_history("the store is older than its last entries");
    return {};
  }
  if (std::exchange(is_starting_, false))
    remove_staged_files(found->folder());
  if (!found->has_stopped())
    unsaved_since_ms_
      = found->last_ms() - std::min(found->last_ms(), unsaved_file_age_ms_max);
  written_.insert(id);
  writer_.emplace(*std::move(found));
  // With the time of the last batch, the entries that follow can keep theirs.
  return writer_->next_segment(std::min(now_ms, writer_->last_ms()));
}

result<void> log_keeper::begin_history(const group_indexes& last,
                                       const request& asked) {
  const auto known = writer_ ? writer_->tally() : std::nullopt;
  writer_.reset();
  digested_ = last;
  const auto messages = estimate_messages(*db_);
  const history_tally tally{
    position_of(last),
    std::max(messages ? *messages : 0, known ? known->messages : 0),
    asked.cluster};
  TRY(
    begun,
    history_writer::begin(
      parts_.log_folder,
      {{}, 0, parts_.data_uuid, asked.now_ms, last, tally, descent_at(last)}));
  TRY(parts_.note.write(begun.folder().id()));
  is_starting_ = false;
  written_.insert(begun.folder().id());
  writer_.emplace(std::move(begun));
  return {};
}

history_descent log_keeper::descent_at(const group_indexes& last) const {
  auto res = restore_note::read(parts_.note.data_dir, parts_.data_uuid).descent;
  if (auto own = parts_.note.last_history(); !own.empty())
    res.predecessor = std::move(own);
  res.position = position_of(last);
  for (const auto& x : histories_in(parts_.log_folder)) {
    const auto all = x.segments();
    if (all.empty())
      continue;
    // An earlier end keeps the new history from superseding that one.
    if (is_ahead_of_store(x))
      res.add_earlier(x.id(), {});
    else if (const auto size = size_of_file(x.segment_path(all.back())))
      res.add_earlier(x.id(), {all.back(), *size});
  }
  return res;
}

/// True if the store has written entries into `x` that it has lost since. The
/// node starts on such a store only if it could not read `backup.dir`.
bool log_keeper::is_ahead_of_store(const history_folder& x) const {
  const auto tip
    = written_.contains(x.id()) ? std::nullopt : read_history_tip(x);
  return tip && tip->header.data_uuid == parts_.data_uuid
         && tip->position > position_of(parts_.started_with);
}

/// Returns the tally of the history with what `asked` says of the member.
history_tally log_keeper::next_tally(const request& asked) {
  auto res = writer_->tally().value_or(history_tally{});
  if (!writer_->tally()) {
    const auto messages = estimate_messages(*db_);
    res = {position_of(writer_->last()), messages ? *messages : 0};
  }
  if (asked.cluster != 0 || parts_.is_single_node)
    res.cluster = asked.cluster;
  for (const auto& x : asked.absences)
    res.add(
      {x.from_ms == 0 ? std::min(writer_->last_ms(), x.until_ms) : x.from_ms,
       x.until_ms});
  return res;
}

/// The off-site copy takes no segment without a batch. So the segment of a base
/// gets an empty one, which brings the facts of an idle history there. The
/// absences of a new history need a batch too.
result<void> log_keeper::mark_segment(const request& asked) {
  const batch x{.time_ms = writer_->last_ms(), .tally = next_tally(asked)};
  if (writer_->has_batch()
      || (!asked.ends_segment && x.tally == writer_->tally()))
    return {};
  return writer_->append({&x, 1});
}

result<void> log_keeper::end_at_gap(const char* why, const request& asked) {
  log().warn(
    "[backup-log-gap] the backup log has a gap, because {}. No restore "
    "can reach the moments from its last entry to the next backup, "
    "which the node makes now.",
    why);
  const batch last{.time_ms = writer_->last_ms(),
                   .end = batch_end::gap,
                   .tally = next_tally(asked)};
  return writer_->append({&last, 1});
}

result<void> log_keeper::append(const work& x, std::vector<entry_run> runs) {
  const auto& asked = x.asked;
  auto digests = due_digests(x);
  const auto tally = next_tally(asked);
  const auto has_content = !runs.empty() || !digests.empty()
                           || tally != writer_->tally() || !asked.files.empty()
                           || asked.is_last;
  auto all = batches_of(std::move(runs), writer_->last_ms(), asked.now_ms);
  const auto is_full
    = writer_->bytes() >= segment_bytes_max
      || asked.now_ms >= writer_->segment().begun_ms + segment_ms_max;
  if (has_content) {
    TRY(files, place_files(asked.files, writer_->folder().files_folder(
                                          writer_->segment().number)));
    all.back().files = std::move(files);
    all.back().digests = std::move(digests);
    all.back().end = asked.is_last ? batch_end::stop : batch_end::none;
    count_batches(tally, all);
    TRY(writer_->append(all));
  }
  // An idle node begins no segment by age, so its off-site copy stays idle too.
  if (asked.ends_segment || (has_content && is_full && !asked.is_last))
    return writer_->next_segment(writer_->last_ms());
  return {};
}

std::vector<state_digest> log_keeper::due_digests(const work& x) {
  const auto& asked = x.asked;
  const auto is_recent = asked.now_ms >= digested_ms_
                         && asked.now_ms < digested_ms_ + digest_interval_ms;
  std::vector<state_digest> res;
  if (is_recent && !asked.ends_segment && !asked.is_last)
    return res;
  for (const auto& [state, rep] : x.replicas)
    if (state.group < digested_.size()
        && std::exchange(digested_[state.group], state.index) != state.index)
      res.push_back(state);
  digested_ms_ = res.empty() ? digested_ms_ : asked.now_ms;
  return res;
}

} // namespace jindou::storage::backup_log
