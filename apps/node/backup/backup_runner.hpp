#pragma once

#include "actors/node_api/call_loop.hpp"
#include "messages/actors.hpp"
#include "storage/copies/copy_manifest.hpp"
#include "storage/copies/copy_queue.hpp"

#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace jindou::app {

class file_backups;

/// How far a backup is.
struct backup_state {
  enum class step { none, copying, checking, done, failed };
  backup_state::step at = step::none;
  std::string dir;
  /// Units: bytes.
  std::uint64_t done = 0;
  std::uint64_t total = 0;
  /// Why it failed.
  std::string why;
  /// What is known to be damaged in the store that was copied, in words.
  std::string damage;
  /// The other members did not say that this one had everything.
  bool behind = false;
  /// The number of the users' files in the backup.
  std::uint64_t files = 0;
  /// Says why the backup lacks files, or is empty. Its store can still be good.
  std::string partial = {};
  storage::missing_files missing = {};

  bool good() const {
    return at == step::done && damage.empty() && !behind;
  }
};

/// JSON of a state, as `GET /backup` answers.
std::string backup_json(const backup_state& x);

/// Backups of the running store: one at a time, each in a thread of its own
/// that lets the log writer copy and does itself what takes long.
class backup_runner {
public:
  /// `free_min`: bytes that stay free on the disk of `data_dir`. `damage` says
  /// what is known to be damaged in the store; empty: nothing. Any thread.
  backup_runner(std::string data_dir, std::uint64_t free_min,
                log_writer_actor writer,
                std::shared_ptr<storage::copy_queue> copies,
                std::function<std::string()> damage = {})
      : data_dir_(std::move(data_dir)),
        free_min_(free_min),
        writer_(std::move(writer)),
        copies_(std::move(copies)),
        damage_(std::move(damage)) {
    // nop
  }

  ~backup_runner() {
    stop();
  }

  /// Has each backup of a member wait for all that the cluster has acknowledged
  /// in its groups. Before the first one.
  void wait_behind(actors::node_port& node) {
    loop_.emplace(node);
  }

  /// Has each backup of a member wait until the node has erased what was
  /// removed before. `done` gets the start of the backup in ms since 1970.
  /// Call it before the first backup.
  void wait_for_erasure(std::function<bool(std::int64_t)> done) {
    is_erased_ = std::move(done);
  }

  /// Names the secret files. A backup holds those that lie in the data
  /// directory. Call it before the first backup.
  void include_secrets(std::vector<std::string> paths) {
    secrets_ = std::move(paths);
  }

  /// Has each backup hold the users' files. Call it before the first backup.
  void include_files(std::shared_ptr<file_backups> files) {
    files_ = std::move(files);
  }

  /// Begins a backup into an absolute path. Returns why not; empty: it has
  /// begun. Any thread; does not block. It leaves `free_min` bytes of its disk,
  /// and tells `then` how it has ended, in its thread.
  std::string start(const std::string& dir, std::uint64_t free_min = 0,
                    std::function<void(const backup_state&)> then = {});

  /// When the last good one of this process ended; 0: none has. A backup with
  /// a `then` does not count, because its caller keeps track of it.
  /// Units: ms since 1970.
  std::uint64_t last_good() const;

  backup_state state() const;

  /// Gives up what is under way.
  void stop();

private:
  void run(const std::string& dir);
  void end(backup_state::step at);
  void fail(const storage::error& why);
  storage::result<void> check_space(const std::string& dir) const;
  storage::result<void> copy(const std::string& dir);
  storage::result<storage::listed_files>
  copy_with_files(const std::string& dir);
  bool show_and_go_on(backup_state::step at, std::uint64_t done,
                      std::uint64_t total);
  storage::result<void> make(const std::string& dir);
  storage::result<void> await(storage::copy_order& order);
  void catch_up();
  void await_erasure();
  void tell_damage(const std::string& dir);
  void show(backup_state::step at, std::uint64_t done, std::uint64_t total);

  std::string data_dir_;
  std::uint64_t free_min_;
  log_writer_actor writer_;
  std::shared_ptr<storage::copy_queue> copies_;
  std::function<std::string()> damage_;
  std::function<bool(std::int64_t)> is_erased_;
  std::optional<actors::call_loop> loop_;
  std::vector<std::string> secrets_;
  std::shared_ptr<file_backups> files_;
  mutable std::mutex mutex_;
  backup_state state_;
  std::uint64_t last_good_ = 0;
  /// Of the one under way.
  std::uint64_t target_free_min_ = 0;
  std::function<void(const backup_state&)> then_;
  std::thread thread_;
  bool stopping_ = false;
  std::condition_variable stopped_;
};

} // namespace jindou::app
