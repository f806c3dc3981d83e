#include "apps/node/backup/offsite/offsite_service.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/system/time.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <atomic>
#include <utility>

namespace jindou::app::offsite {

namespace {

constexpr std::chrono::seconds log_upload_interval{10};

/// A stop waits this long for the upload of the last part of the log.
constexpr std::chrono::seconds last_upload_time_max{1};

void log_changes(const storage::offsite::maintenance_state& before,
                 const storage::offsite::maintenance_state& now,
                 const std::string& history) {
  if (now.has_files && !before.has_files)
    spdlog::info("[offsite-ready] the off-site copy has a base of the history "
                 "{} with its files. The log follows every 10 seconds",
                 history);
  if (now.has_second_writer && !before.has_second_writer)
    spdlog::warn("[offsite-second-writer] another node writes the off-site "
                 "copy with the identity of this data directory, so this node "
                 "deletes nothing there. Stop the copy of this node");
}

} // namespace

/// What the jobs of the log's lane use.
struct offsite_service::log_lane {
  storage::offsite::archive store;
  std::string settings_hash = {};
};

offsite_service::offsite_service(actors::service_context& context,
                                 offsite_parts parts)
    : context_(context),
      parts_(std::move(parts)),
      lane_(std::make_shared<log_lane>(log_lane{storage::offsite::archive{
        parts_.access,
        [stop = context.stop_token()] { return stop.stop_requested(); }}})),
      report_(parts_.backups->offsite()) {
  if (report_.started_ms == 0)
    report_.started_ms = machine_clock_ms();
  publish();
}

actors::waiting<void> offsite_service::run() {
  context_.start(run_files());
  context_.start(run_bases());
  context_.start(run_store_maintenance());
  context_.start(run_reports());
  while (!context_.stop_token().stop_requested()) {
    is_log_busy_ = true;
    const auto done = co_await step_log();
    is_log_busy_ = false;
    note(log_failures_, done);
    if (!done)
      co_await context_.sleep_for(log_failures_.pause());
    else if (!chain_ || !chain_->has_more)
      co_await context_.sleep_for(poll_interval);
  }
}

/// The service of the local log has stopped before, and has written all.
actors::waiting<void> offsite_service::finish() {
  const auto deadline = context_.now() + last_upload_time_max;
  while (is_log_busy_ && context_.now() < deadline)
    co_await context_.sleep_for(std::chrono::milliseconds{10});
  if (is_log_busy_ || !chain_ || log_failures_.count > 0)
    co_return;
  const auto is_late = [deadline] { return clock::now() >= deadline; };
  lane_ = std::make_shared<log_lane>(
    log_lane{storage::offsite::archive{parts_.access, is_late}});
  storage::result<void> done;
  for (chain_->has_more = true; done && chain_ && chain_->has_more;)
    done = co_await upload_log(std::nullopt);
  if (done && chain_ && !chain_->waiting.empty())
    done = co_await upload_last_files();
  if (!done)
    spdlog::warn("[offsite-stop-incomplete] the off-site copy lacks the last "
                 "seconds until the next start: {}",
                 storage::offsite::text_of(done.error()));
}

// -- the lane of the log ------------------------------------------------------

actors::waiting<storage::result<void>> offsite_service::step_log() {
  if (!run_)
    co_return co_await begin_run();
  const auto is_tick = context_.now() >= settings_due_;
  if (is_tick)
    CO_TRY(co_await copy_settings());
  const auto durable = parts_.backups->log();
  if (durable.history.empty())
    co_return storage::result<void>{};
  if (!chain_)
    co_return co_await open_chain(durable);
  if (durable.history != chain_->history)
    co_return co_await upload_ended_history();
  const auto has_news = durable.segment != chain_->uploaded.segment
                        || durable.bytes != chain_->uploaded.bytes;
  if (chain_->has_more || (has_news ? context_.now() >= log_due_ : is_tick)) {
    if (has_news)
      log_due_ = context_.now() + log_upload_interval;
    co_return co_await upload_log(durable);
  }
  if (!has_news) {
    chain_->uploaded = durable;
    chain_->tip.until_ms = durable.complete_until_ms;
  }
  co_return storage::result<void>{};
}

actors::waiting<storage::result<void>> offsite_service::upload_ended_history() {
  auto done = co_await upload_log(std::nullopt);
  if (done && chain_ && !chain_->has_more)
    end_chain({}, 0);
  co_return done;
}

/// Its listing names a wrong address or key at the start.
actors::waiting<storage::result<void>> offsite_service::begin_run() {
  auto job
    = [lane = lane_, uuid = parts_.data_uuid](
        const std::stop_token&) -> storage::result<storage::offsite::run_id> {
    TRY(all, lane->store.history());
    return storage::offsite::run_id{
      uuid, storage::offsite::start_of_run(all, uuid, lane->store.now_ms()),
      storage::offsite::random_id() >> 32, lane->store.key_id()};
  };
  CO_TRY(begun, co_await context_.run_blocking(std::move(job)));
  run_ = begun;
  co_return storage::result<void>{};
}

actors::waiting<storage::result<void>> offsite_service::copy_settings() {
  auto job
    = [lane = lane_, paths = parts_.settings, last = settings_name_,
       run = *run_](const std::stop_token&) -> storage::result<std::string> {
    const auto packed = storage::offsite::pack_settings(paths);
    auto hash = storage::offsite::content_hash(packed);
    if (hash == lane->settings_hash && !last.empty())
      return std::string{};
    auto name = lane->store.new_name(run, storage::offsite::settings_copy{});
    TRY(lane->store.put(name, {}, packed));
    lane->settings_hash = std::move(hash);
    return name;
  };
  CO_TRY(written, co_await context_.run_blocking(std::move(job)));
  if (!written.empty())
    settings_name_ = written;
  settings_due_ = context_.now() + log_upload_interval;
  co_return storage::result<void>{};
}

actors::waiting<storage::result<void>>
offsite_service::open_chain(storage::log_progress durable) {
  auto local = local_history_of(durable.history);
  // The first scan of the local backups may not have ended yet.
  if (local.bases.empty())
    co_return storage::result<void>{};
  if (may_continue_) {
    auto job
      = [lane = lane_, local, uuid = parts_.data_uuid](const std::stop_token&)
      -> storage::result<std::optional<storage::offsite::started_chain>> {
      TRY(all, lane->store.history());
      return storage::offsite::continued_chain(lane->store, all, uuid, local);
    };
    CO_TRY(found, co_await context_.run_blocking(std::move(job)));
    may_continue_ = false;
    if (found)
      adopt(*std::move(found), durable.history);
  }
  if (!chain_ && context_.now() >= bases_due_)
    adopt(storage::offsite::new_chain(local), durable.history);
  co_return storage::result<void>{};
}

/// Without `durable`, it goes to the end of a history that nobody writes.
actors::waiting<storage::result<void>>
offsite_service::upload_log(std::optional<storage::log_progress> durable) {
  const auto of = chain_;
  auto job = [of, lane = lane_, run = *run_, durable](const std::stop_token&) {
    return of->log.upload(lane->store, run,
                          durable ? *durable : of->log.end_of_history());
  };
  auto files = co_await context_.run_blocking(std::move(job));
  of->has_more = of->log.has_more();
  if (!files && storage::offsite::is_loss(files.error()) && chain_ == of)
    end_chain(storage::offsite::text_of(files.error()),
              of->log.next_segment() + 1);
  if (!files)
    co_return storage::offsite::is_loss(files.error()) ? storage::result<void>{}
                                                       : files.error();
  of->tip = of->log.tip();
  of->add_files(*std::move(files));
  if (durable && !of->has_more)
    of->uploaded = *durable;
  co_return storage::result<void>{};
}

void offsite_service::adopt(storage::offsite::started_chain x,
                            const std::string& history) {
  const auto is_over = std::make_shared<std::atomic<bool>>(false);
  const auto is_cancelled = [is_over, stop = context_.stop_token()] {
    return *is_over || stop.stop_requested();
  };
  const storage::offsite::chain_identity own{*run_, parts_.config->node.id,
                                             storage::offsite::id_in(history),
                                             x.log.chain()};
  chain_ = std::make_shared<running_chain>(
    running_chain{history,
                  is_over,
                  std::move(x.log),
                  {storage::offsite::archive{parts_.access, is_cancelled},
                   parts_.data_uuid, local_history_of(history).folder},
                  {storage::offsite::archive{parts_.access, is_cancelled}, own,
                   x.is_continued, damaged_}});
  // The node has created its secrets before its first backup.
  settings_due_ = {};
  chain_->add_files(std::move(x.files));
}

void offsite_service::end_chain(const std::string& loss,
                                std::uint64_t next_segment) {
  if (!loss.empty()) {
    spdlog::warn("[offsite-restarted] the off-site copy begins again with the "
                 "next base: {}",
                 loss);
    usable_from_ = {chain_->history, next_segment};
  }
  *chain_->is_over = true;
  chain_ = nullptr;
}

// -- the lane of the bases ----------------------------------------------------

actors::waiting<void> offsite_service::run_bases() {
  while (!context_.stop_token().stop_requested()) {
    const auto of = chain_;
    if (of)
      pass_requests(*of);
    auto facts = of ? facts_of(*of) : storage::offsite::maintenance_facts{};
    // The first round after a loss of the settings must see their new copy.
    if (!of || context_.now() < bases_due_ || settings_name_.empty()
        || !(of->keeper.is_due(facts) || of->maintenance.lacks_settings)) {
      co_await context_.sleep_for(poll_interval);
      continue;
    }
    for (const auto& x : of->waiting)
      facts.files_waiting.push_back(x.file.key);
    facts.file_folders = file_folders();
    facts.log_folder = local_history_of(of->history).folder;
    const auto settings = facts.settings = settings_name_;
    facts.clock = {parts_.clock->confirmed(),
                   context_.now() - begun_ >= storage::offsite::clock_probation,
                   parts_.clock->steady_ms()};
    facts.restored = parts_.restored;
    auto job = [of, x = std::move(facts)](const std::stop_token&) {
      return of->keeper.run_round(x);
    };
    const auto done = co_await context_.run_blocking(std::move(job));
    if (of == chain_)
      end_round(done, settings);
  }
}

void offsite_service::pass_requests(running_chain& to) const {
  const auto asks_for_base = parts_.backups->asks_for_base.exchange(false);
  const auto asks_for_reading
    = parts_.backups->asks_for_reading.exchange(false);
  if (asks_for_base)
    to.keeper.ask_for_base();
  if (asks_for_reading)
    to.keeper.ask_for_reading();
  if (asks_for_base || asks_for_reading)
    to.maintenance = to.keeper.state();
}

/// `settings` is the name that the round has looked for.
void offsite_service::end_round(const storage::result<void>& done,
                                const std::string& settings) {
  const auto before
    = std::exchange(chain_->maintenance, chain_->keeper.state());
  const auto found = chain_->maintenance;
  log_changes(before, found, chain_->history);
  damaged_ = found.damaged;
  const auto is_new_loss = !found.loss.empty() || !found.damage.empty();
  if (is_new_loss)
    note_damage(found.loss.empty() ? found.damage : found.loss);
  if (found.lacks_settings && settings == settings_name_) {
    settings_name_.clear();
    settings_due_ = {};
  }
  if (!found.loss.empty()) {
    report_.until_ms = 0;
    // The next chain has the same files, which can be damaged too.
    if (found.reads_all)
      parts_.backups->asks_for_reading = true;
    end_chain(found.loss, 0);
  }
  // A store that loses each base must not get the next one at once.
  repairs_.count += is_new_loss ? 1 : 0;
  if (done && found.is_sound())
    repairs_.note(done);
  note(base_failures_, done, found.has_progress);
  bases_due_
    = context_.now()
      + std::max(base_failures_.pause(),
                 is_new_loss ? repairs_.pause() : std::chrono::seconds{});
}

// -- what the node knows ------------------------------------------------------

storage::offsite::local_history
offsite_service::local_history_of(const std::string& id) const {
  const auto& config = *parts_.config;
  storage::offsite::local_history res{
    {storage::backup_log::log_folder(config.backup.dir, config.node.id), id},
    {}};
  const auto first = usable_from_.history == id ? usable_from_.segment : 0;
  // The upload verifies the checksum itself. An unverified backup can be
  // partial.
  if (const auto all = parts_.backups->last().all)
    for (const auto& x : *all)
      if (x.log.history == id && x.log.segment >= first
          && (x.state == "good" || x.state == "partial"
              || x.state == "unverified"))
        res.bases.push_back({x.path, static_cast<std::uint64_t>(x.begun) * 1000,
                             x.log.segment, x.state != "good"});
  return res;
}

storage::offsite::maintenance_facts
offsite_service::facts_of(const running_chain& x) {
  storage::offsite::maintenance_facts res{
    x.tip, {}, parts_.backups->log().pauses_deletions};
  if (const auto local = local_history_of(x.history); !local.bases.empty()) {
    const auto seen_ms = local.bases.front().path == newest_.path
                           ? newest_.seen_ms
                           : machine_clock_ms();
    newest_ = local.bases.front();
    newest_.seen_ms = std::min(seen_ms, machine_clock_ms());
    res.newest = newest_;
  }
  return res;
}

std::vector<std::string> offsite_service::file_folders() const {
  std::vector<std::string> res;
  if (auto own = files_folder_of(*parts_.config); !own.empty())
    res.push_back(std::move(own));
  if (const auto all = parts_.backups->last().all)
    for (const auto& x : *all)
      res.push_back(storage::copy_files_path(x.path));
  return res;
}

} // namespace jindou::app::offsite
