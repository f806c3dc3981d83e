#include "apps/node/backup/backup_runner.hpp"

#include "apps/node/backup/file_backups.hpp"
#include "apps/node/start/start_deadline.hpp"
#include "apps/node/start/store_fault.hpp"
#include "messages/wire/json_text.hpp"
#include "storage/copies/copy_manifest.hpp"
#include "storage/copies/secret_copies.hpp"
#include "storage/plain_file.hpp"

#include <caf/send.hpp>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <filesystem>

namespace jindou::app {

namespace {

using namespace std::chrono_literals;

constexpr std::uint64_t page_bytes = 8'192;

/// An erasure takes 10 to 20 seconds. A large backlog of retention can take
/// hours, and must not prevent backups.
constexpr auto erasure_wait_max = 60s;

constexpr std::string_view behind_words
  = "this member could not catch up with a majority: the backup may lack "
    "acknowledged messages";

std::string_view name_of(backup_state::step x) {
  switch (x) {
  case backup_state::step::none:
    return "none";
  case backup_state::step::copying:
    return "copying";
  case backup_state::step::checking:
    return "checking";
  case backup_state::step::done:
    return "done";
  case backup_state::step::failed:
    return "failed";
  }
  return "none";
}

std::uint64_t wall_clock() {
  auto now = std::chrono::system_clock::now().time_since_epoch();
  auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
  return static_cast<std::uint64_t>(ms);
}

bool is_under_way(backup_state::step x) {
  return x == backup_state::step::copying || x == backup_state::step::checking;
}

} // namespace

std::string backup_json(const backup_state& x) {
  byte_vector bytes;
  wire::json_writer out{bytes};
  out.text("state", name_of(x.at));
  out.text("dir", x.dir);
  out.number("done_bytes", x.done);
  out.number("total_bytes", x.total);
  if (!x.why.empty())
    out.text("reason", x.why);
  if (!x.damage.empty())
    out.text("damage", x.damage);
  if (x.behind)
    out.text("behind", behind_words);
  if (x.files != 0)
    out.number("files", x.files);
  if (!x.partial.empty())
    out.text("partial", x.partial);
  if (x.missing.saved != 0)
    out.number("missing_files", x.missing.saved);
  if (x.missing.has_new_loss(wall_clock()))
    out.number("lost_files", x.missing.lost);
  out.close();
  return std::string{as_text(bytes)};
}

std::string
backup_runner::start(const std::string& dir, std::uint64_t free_min,
                     std::function<void(const backup_state&)> then) {
  if (dir.empty() || dir[0] != '/')
    return "dir must be an absolute path of the node";
  std::lock_guard guard{mutex_};
  if (stopping_)
    return "the node stops";
  if (is_under_way(state_.at))
    return "a backup into " + state_.dir + " is under way";
  if (thread_.joinable())
    thread_.join(); // it has said that it is done
  state_ = {backup_state::step::copying, dir, 0, 0, {}, {}};
  target_free_min_ = free_min;
  then_ = std::move(then);
  thread_ = std::thread{[this, dir] { run(dir); }};
  return {};
}

backup_state backup_runner::state() const {
  std::lock_guard guard{mutex_};
  return state_;
}

std::uint64_t backup_runner::last_good() const {
  std::lock_guard guard{mutex_};
  return last_good_;
}

void backup_runner::stop() {
  {
    std::lock_guard guard{mutex_};
    stopping_ = true;
  }
  stopped_.notify_all();
  if (thread_.joinable())
    thread_.join();
}

void backup_runner::show(backup_state::step at, std::uint64_t done,
                         std::uint64_t total) {
  std::lock_guard guard{mutex_};
  state_.at = at;
  state_.done = done;
  state_.total = total;
}

bool backup_runner::show_and_go_on(backup_state::step at, std::uint64_t done,
                                   std::uint64_t total) {
  show(at, done, total);
  std::lock_guard guard{mutex_};
  return !stopping_;
}

void backup_runner::fail(const storage::error& why) {
  auto text = words_of(why);
  spdlog::error("[backup-failed] backup failed: {}", text);
  {
    std::lock_guard guard{mutex_};
    state_.why = std::move(text);
  }
  end(backup_state::step::failed);
}

void backup_runner::end(backup_state::step at) {
  auto last = state();
  last.at = at;
  if (then_) // first: the next one may begin when the state says so
    then_(last);
  std::lock_guard guard{mutex_};
  state_.at = at;
  if (last.good() && last.partial.empty() && !then_)
    last_good_ = wall_clock();
}

void backup_runner::run(const std::string& dir) {
  spdlog::info("[backup-started] starting a backup into {}", dir);
  if (auto done = storage::make_copy_folder(dir); !done)
    return fail(done.error());
  if (auto done = make(dir); !done) {
    storage::drop_copy(dir);
    fail(done.error());
  }
}

storage::result<void> backup_runner::make(const std::string& dir) {
  if (auto done = check_space(dir); !done)
    return done;
  catch_up();
  await_erasure();
  const auto files = copy_with_files(dir);
  if (!files)
    return files.error();
  if (auto done = storage::save_secrets(data_dir_, secrets_, dir); !done)
    return done;
  auto sealed = storage::seal_copy(
    dir, wall_clock(),
    [this](std::uint64_t done, std::uint64_t total) {
      return show_and_go_on(backup_state::step::checking, done, total);
    },
    *files);
  if (!sealed)
    return sealed.error();
  spdlog::info("[backup-done] backup of {} bytes and {} files in {}",
               sealed->bytes, files->count, dir);
  tell_damage(dir);
  end(backup_state::step::done);
  return {};
}

/// The store comes first, and the sweeper waits from before it. So each file
/// that the copied store needs is still there when the files are copied.
storage::result<storage::listed_files>
backup_runner::copy_with_files(const std::string& dir) {
  std::optional<file_backups::sweeper_pause> pause;
  if (files_)
    pause.emplace(*files_);
  if (auto done = copy(dir); !done)
    return done.error();
  if (!files_)
    return storage::listed_files{};
  const auto store_bytes = state().total;
  const auto saved = files_->save(
    dir, target_free_min_, [&](std::uint64_t done, std::uint64_t total) {
      return show_and_go_on(backup_state::step::copying, store_bytes + done,
                            store_bytes + total);
    });
  if (!saved)
    return saved.error();
  const auto& lack = saved->lack;
  auto why = lack ? words_of(*lack) : std::string{};
  if (!why.empty())
    spdlog::error("[backup-partial] the backup in {} has the store, but lacks "
                  "files: {}. Keep the last complete backup.",
                  dir, why);
  std::lock_guard guard{mutex_};
  state_.files = saved->listed.count;
  state_.partial = std::move(why);
  state_.missing = saved->listed.missing;
  return saved->listed;
}

/// Without a majority the copy is made all the same: it is how the last member
/// of a cluster goes on alone.
void backup_runner::catch_up() {
  if (!loop_)
    return;
  auto call = loop_->call(start_step_max);
  if (loop_->run(call.catch_up(actors::all_groups(call))))
    return;
  spdlog::warn("[backup-behind] {}", behind_words);
  std::lock_guard guard{mutex_};
  state_.behind = true;
}

/// A member that was absent still has text that the others have erased. Its
/// missed scheduled backup is due at once, and would keep that text.
void backup_runner::await_erasure() {
  if (!is_erased_ || state().behind)
    return;
  const auto began = static_cast<std::int64_t>(wall_clock());
  const auto deadline = std::chrono::steady_clock::now() + erasure_wait_max;
  while (!is_erased_(began)) {
    if (std::chrono::steady_clock::now() >= deadline)
      return spdlog::info(
        "[backup-before-erasure] the node is still erasing "
        "removed data, so this backup can contain some of it");
    std::unique_lock guard{mutex_};
    if (stopped_.wait_for(guard, 100ms, [this] { return stopping_; }))
      return;
  }
}

/// The copy is as good as the store, which an older one may be better than.
void backup_runner::tell_damage(const std::string& dir) {
  auto damage = damage_ ? damage_() : std::string{};
  if (damage.empty())
    return;
  spdlog::error("[backup-damaged] backup in {} contains corrupt data from the "
                "store: {}. Keep your older backups.",
                dir, damage);
  std::lock_guard guard{mutex_};
  state_.damage = std::move(damage);
}

/// Better said before than found out after many minutes.
storage::result<void> backup_runner::check_space(const std::string& dir) const {
  namespace fs = std::filesystem;
  std::error_code code;
  auto size = fs::file_size(data_dir_ + "/store.db", code);
  if (code)
    return {};
  auto there = fs::space(dir, code).available;
  auto kept = share_file_system(dir, data_dir_) ? free_min_ : 0;
  if (code || there > size + std::max(kept, target_free_min_))
    return {};
  auto text = dir + " has room for " + std::to_string(there >> 20)
              + " MiB, the store has " + std::to_string(size >> 20) + " MiB";
  if (target_free_min_ > kept)
    text += ", and " + std::to_string(target_free_min_ >> 20)
            + " MiB stay free (backup.free-bytes-min)";
  else if (kept != 0)
    text += ", and on its own disk " + std::to_string(kept >> 20)
            + " MiB stay free (storage.free-bytes-min)";
  return storage::error{storage::fault::full, 0, 0, text};
}

storage::result<void> backup_runner::copy(const std::string& dir) {
  auto order = std::make_shared<storage::copy_order>();
  order->path = storage::copy_store_path(dir);
  if (!copies_->put(order))
    return storage::error{storage::fault::locked, 0, 0,
                          "another copy waits already"};
  caf::anon_send(writer_, atom::flush::value);
  return await(*order);
}

/// Waits for the log writer, and brings to the disk what it has copied so far:
/// all of it at the end would stand in the way of its commits.
storage::result<void> backup_runner::await(storage::copy_order& order) {
  auto done = order.done.get_future();
  storage::result<void> synced;
  while (done.wait_for(100ms) != std::future_status::ready) {
    auto total = order.pages_total * page_bytes;
    show(backup_state::step::copying, total - order.pages_left * page_bytes,
         total);
    if (auto file = storage::plain_file::open(order.path,
                                              storage::plain_file::mode::read))
      if (auto now = file->sync(); !now) { // it is told of only once
        synced = now;
        order.given_up = true;
      }
    std::lock_guard guard{mutex_};
    if (stopping_)
      order.given_up = true;
  }
  auto copied = done.get();
  return synced ? copied : synced;
}

} // namespace jindou::app
