#include "apps/node/program.hpp"

#include "actors/basics/net/address_list.hpp"
#include "actors/http/webhooks/client/destinations.hpp"
#include "actors/inspection/history/recent_log.hpp"
#include "apps/node/backup/offsite/offsite_commands.hpp"
#include "apps/node/backup/restore/check_backup.hpp"
#include "apps/node/backup/restore/keep_store.hpp"
#include "apps/node/backup/restore/list_backups.hpp"
#include "apps/node/backup/restore/older_store.hpp"
#include "apps/node/backup/restore/restore_from.hpp"
#include "apps/node/commands/backup_commands.hpp"
#include "apps/node/commands/check_and_export.hpp"
#include "apps/node/commands/check_bucket.hpp"
#include "apps/node/commands/check_files.hpp"
#include "apps/node/commands/compare_stores.hpp"
#include "apps/node/commands/restore_files.hpp"
#include "apps/node/commands/restoring_user.hpp"
#include "apps/node/monitoring/alert_wiring.hpp"
#include "apps/node/move/move_check.hpp"
#include "apps/node/node.hpp"
#include "apps/node/replicas/hang_detector.hpp"
#include "apps/node/signal_watch.hpp"
#include "apps/node/start/banner/start_advice.hpp"
#include "apps/node/start/service_notice.hpp"
#include "apps/node/start/start_check.hpp"
#include "apps/node/start/store_fault.hpp"
#include "apps/node/start/throw_away_node.hpp"
#include "apps/node/sudden_end.hpp"
#include "configs/src/command_line.hpp"
#include "configs/src/logging/log_format.hpp"
#include "configs/src/logging/logging.hpp"
#include "messages/basics/try.hpp"
#include "messages/peers/peer_address.hpp"
#include "messages/text/visible_text.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <future>
#include <optional>
#include <set>
#include <sys/stat.h>
#include <variant>

namespace jindou::app {

namespace {

configs::config_error about(std::string key, const std::string& text) {
  auto whole = key + ": " + text;
  return {.key = std::move(key), .text = std::move(whole)};
}

void warn(const std::string& text) {
  std::fprintf(stderr, "warning: %s\n", visible(text).c_str());
}

/// Validates the options that the configuration loader cannot check itself: the
/// proxy addresses and the webhook URLs. `only_checked` is true if the node
/// will not start. In that case, the function also makes the checks of a start,
/// and prints warnings to standard error.
/// Errors: the option and its problem. The loader adds the file and line.
result<void, configs::config_error> check_further(const configs::options& x,
                                                  bool only_checked) {
  auto& gateway = x.gateway;
  auto proxies = actors::address_list::parse(gateway.trusted_proxies);
  if (!proxies)
    return about("gateway.trusted-proxies", proxies.error());
  auto required = actors::address_list::parse(gateway.proxy_header_required);
  if (!required)
    return about("gateway.proxy-header-required", required.error());
  if (auto all = actors::address_list::parse(x.http.allowed_networks); !all)
    return about("http.allowed-networks", all.error());
  if (auto hooks = actors::webhooks::destinations::of(x); !hooks) {
    // The error text starts with the name of the option.
    auto& text = hooks.error();
    return configs::config_error{
      .key = text.substr(0, text.find_first_of(" :")), .text = text};
  }
  TRY(alert_request_of(x));
  if (!only_checked)
    return {};
  for (auto& warning : option_warnings(x))
    warn(warning);
  const move_check move{x};
  // Without a key, the exit code is that of a start also if a flag is the
  // cause.
  if (!move.rejection().empty())
    return configs::config_error{.text = move.rejection()};
  if (!move.warning().empty())
    warn(move.warning());
  return preview_start(x, warn);
}

timespec timespec_of(std::chrono::nanoseconds x) {
  constexpr std::int64_t second = 1'000'000'000;
  return {x.count() / second, x.count() % second};
}

/// Reopens the log file, so that logging continues in a new file after log
/// rotation.
void reopen_log(const configs::options& chosen) {
  if (auto ok = configs::reopen_log(chosen.log); !ok)
    spdlog::error("[log-not-reopened] cannot reopen the log file, the node "
                  "keeps writing to the previous file: {}",
                  ok.error().text);
}

/// Logs each warning about the sources of the options only once.
class source_warnings {
public:
  void log(const configs::options& x) {
    for (const auto& text : x.warnings)
      if (!logged_.contains(text))
        spdlog::warn("[config-warning] {}", text);
    logged_ = {x.warnings.begin(), x.warnings.end()};
  }

private:
  std::set<std::string> logged_;
};

/// Reads all sources of the options.
using option_reader
  = std::function<std::variant<configs::options, configs::ending>()>;

/// Reads all sources of the options again, and applies the result. If they are
/// invalid, the node keeps its current configuration.
void reload(const option_reader& read, node& running,
            source_warnings& warnings) {
  auto parsed = read();
  if (auto* fresh = std::get_if<configs::options>(&parsed)) {
    warnings.log(*fresh);
    return running.reload(*fresh);
  }
  auto text = std::get<configs::ending>(parsed).text;
  while (!text.empty() && text.back() == '\n')
    text.pop_back();
  spdlog::error("[node-reload-failed] reload failed, the previous "
                "configuration is still in use: {}",
                text);
}

/// Reports a configuration error while there is no log, and returns the exit
/// code.
int reject(const std::string& why) {
  return configs::finish(
    {configs::exit_config, "jindou-node: " + visible(why) + "\n"});
}

int restore_unless_rejected(const configs::options& chosen) {
  auto why = restore_rejection(chosen);
  if (why.empty())
    why = rejection_of_root(chosen.node.data_dir);
  if (!why.empty())
    return reject(why);
  return chosen.maintenance.keep_store ? keep_store(chosen)
                                       : restore_from(chosen);
}

/// Runs the maintenance command that the options select, such as a backup or an
/// export, and returns its exit code. Returns nothing if the node should start
/// normally.
std::optional<int> maintain(const configs::options& chosen) {
  if (!chosen.maintenance.backup_to.empty())
    return backup_to(chosen);
  if (!chosen.maintenance.restore_from.empty() || chosen.maintenance.keep_store)
    return restore_unless_rejected(chosen);
  if (!chosen.maintenance.make_backup_key.empty())
    return offsite::make_backup_key(chosen);
  if (!chosen.maintenance.remove_history.empty())
    return offsite::remove_history(chosen);
  if (chosen.maintenance.list_backups)
    return list_backups(chosen);
  if (chosen.maintenance.check_backup)
    return check_backup(chosen);
  if (!chosen.maintenance.restore_files.empty())
    return restore_missing_files(chosen);
  if (chosen.maintenance.shrink)
    return shrink_store(chosen);
  if (chosen.maintenance.check_bucket)
    return check_bucket(chosen);
  if (chosen.maintenance.check_files)
    return check_files(chosen);
  if (!chosen.maintenance.check_store.empty())
    return check_store(chosen);
  if (!chosen.maintenance.compare_stores.empty())
    return compare_stores(chosen);
  if (!chosen.maintenance.export_from.empty())
    return export_store(chosen);
  return std::nullopt;
}

/// Runs a node until a signal or the cluster ends it. A node that joins a
/// cluster is stopped and started again on the way.
class node_runner {
public:
  node_runner(const option_reader& read, configs::options chosen,
              const sigset_t& signals, const throw_away_node& throw_away)
      : read_(read),
        chosen_(std::move(chosen)),
        signals_(signals),
        throw_away_(throw_away) {
    // nop
  }

  /// Returns the exit code.
  int run() {
    warnings_.log(chosen_);
    std::promise<void> over;
    auto start_watch = watch_start(over.get_future());
    // A signal must cause a graceful stop as soon as a probe can succeed.
    const auto end_watch = [&] {
      if (!start_watch.joinable())
        return;
      over.set_value();
      start_watch.join();
    };
    auto started = start(end_watch);
    end_watch();
    if (!started)
      return failed(started.error());
    running_->announce(chosen_.is_throw_away ? print_throw_away : print_banner);
    for (auto& warning : option_warnings(chosen_))
      spdlog::warn("[option-doubtful] {}", warning);
    state_ = service::member_state{clock::now()};
    while (wait() != node::request::exit)
      if (auto done = restart(); !done)
        return failed(done.error());
    service::stopping();
    watch_stop(chosen_.node.shutdown_time, running_->shutdown_state());
    running_->stop();
    return configs::exit_ok;
  }

private:
  using clock = std::chrono::steady_clock;

  /// A join needs one restart, or two if the secrets arrive late. Large pages
  /// need one more.
  static constexpr int restarts_max = 4;

  static constexpr std::chrono::milliseconds parent_check_interval{100};

  /// Ends a throw-away node without a parent, whose data nobody needs. Returns
  /// the pause until the next check.
  std::chrono::nanoseconds check_parent() const {
    if (throw_away_.is_orphan())
      end_at_once(configs::exit_ok);
    return parent_check_interval;
  }

  result<void, start_error> start(const std::function<void()>& before_serving) {
    if (auto good = check_before_start(chosen_); !good)
      return start_error{configs::exit_config, good.error().text};
    TRY(check_store_age(chosen_, chosen_.config_file));
    TRY(started, node::start(chosen_, before_serving));
    running_ = std::move(started);
    return {};
  }

  /// Signals stay pending during the restart, and `wait` handles them.
  result<void, start_error> restart() {
    auto ports = running_->ports();
    running_ = nullptr;
    if (++restarts_ > restarts_max)
      return start_error{.text = "cannot store a new boot number in "
                                 + chosen_.node.data_dir
                                 + ". Check that the disk has free space"};
    use_fetched_secrets();
    TRY(start([] {}));
    if (reloaded_)
      reload(read_, *running_, warnings_);
    if (running_->ports() != ports)
      running_->announce();
    return {};
  }

  /// The defaults of these options depend on files that a join can bring.
  void use_fetched_secrets() {
    const auto parsed = read_();
    if (const auto* fresh = std::get_if<configs::options>(&parsed)) {
      chosen_.jwt.secret_file = fresh->jwt.secret_file;
      chosen_.push.web_key_file = fresh->push.web_key_file;
    }
  }

  int failed(const start_error& why) const {
    spdlog::error("[start-failed] {}", explained(why.text, chosen_).text);
    return why.code;
  }

  /// Blocks until SIGTERM or SIGINT arrives or the node has a request, and
  /// reloads the configuration for each SIGHUP. While it waits, it sends the
  /// readiness status and watchdog notifications to systemd.
  node::request wait() {
    auto interval = service::watchdog_interval();
    auto alone = peer::configured_ids(chosen_).empty();
    if (alone)
      service::ready("takes traffic");
    for (;;) {
      auto pause = std::min<std::chrono::microseconds>(
        interval.value_or(hang_detector::interval), hang_detector::interval);
      if (!alone)
        pause = std::min<decltype(pause)>(
          pause, state_.note(running_->not_ready(), clock::now()));
      auto limit = timespec_of(chosen_.is_throw_away ? check_parent() : pause);
      auto got = sigtimedwait(&signals_, nullptr, &limit);
      if (got > 0 && got != SIGHUP)
        return node::request::exit;
      if (got == SIGHUP) {
        reopen_log(chosen_);
        reload(read_, *running_, warnings_);
        reloaded_ = true;
      }
      if (interval)
        service::alive_if(running_->lives());
      if (auto x = running_->poll(); x != node::request::none)
        return x;
    }
  }

  const option_reader& read_;
  configs::options chosen_;
  sigset_t signals_;
  const throw_away_node& throw_away_;
  std::unique_ptr<node> running_;
  service::member_state state_{clock::now()};
  source_warnings warnings_;
  bool reloaded_ = false;
  int restarts_ = 0;
};

} // namespace

int run_program(int argc, char** argv) {
  // Other users must not be able to read the stored messages and tokens.
  umask(077);
  throw_away_node throw_away;
  const option_reader read = [&] {
    return configs::parse(argc, argv, check_further,
                          [&throw_away] { return throw_away.place(); });
  };
  auto parsed = read();
  if (auto* end = std::get_if<configs::ending>(&parsed))
    return configs::finish(*end);
  auto& chosen = std::get<configs::options>(parsed);
  if (auto code = maintain(chosen))
    return *code;
  // A rejected start must not even create its log file.
  const move_check move{chosen};
  if (!move.rejection().empty())
    return reject(move.rejection());
  if (chosen.is_throw_away)
    if (auto made = throw_away.create(chosen.node.data_dir); !made)
      return reject(made.error());
  auto signals = block_signals();
  if (auto ok = configs::start_logging(chosen.log, chosen.log_levels); !ok)
    return reject(to_string(ok.error()));
  actors::inspection::keep_recent_lines();
  move.accept();
  auto code = node_runner{read, chosen, signals, throw_away}.run();
  configs::stop_logging();
  return code;
}

} // namespace jindou::app
