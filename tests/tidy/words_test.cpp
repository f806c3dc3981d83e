#include "tests/tidy/source_tree.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

// Words betray a line in the wrong room.

namespace jindou::tidy {
namespace {

/// Where a rule looks.
enum class place { code, whole_line };

struct word_rule {
  std::string word;
  place where;
  /// Beginnings of paths that may say the word.
  std::vector<std::string> may;
  std::string why;
  /// Other words for the same thing. An exception for `word` covers them too.
  std::vector<std::string> also = {};
};

const std::vector<word_rule> rules{
  {"sqlite3_",
   place::code,
   {"storage/sqlite", "tests/"},
   "only storage/sqlite* knows SQLite's functions"},
  {"\"SELECT ", place::code, {"storage/", "tests/"}, "only storage knows SQL"},
  {"caf::io::",
   place::code,
   {"cluster/", "actors/inspection/", "apps/", "tests/"},
   "CAF's network belongs to cluster, to the port of shells and to apps"},
  {"boost::",
   place::code,
   {"actors/gateway/", "actors/basics/net/", "actors/basics/http_client/",
    "actors/http/", "actors/chat/files/transfers/", "actors/node_api/",
    "actors/services/supervision/mailbox_gate.", "apps/", "tests/"},
   "sockets and event loops belong to the gateway, HTTP and the node API"},
  {".spawn(",
   place::code,
   {"actors/pools/user/user_directory.",
    "actors/pools/channel/channel_directory.",
    "actors/pools/pusher/pusher_pool.", "actors/inspection/port/shell_port.",
    "actors/services/supervision/", "apps/", "tests/"},
   "only the pools, the port of shells, the host of services and apps make "
   "actors"},
  {".spawn<",
   place::code,
   {"actors/pools/user/user_directory.",
    "actors/pools/channel/channel_directory.",
    "actors/pools/pusher/pusher_pool.", "actors/inspection/port/shell_port.",
    "actors/services/supervision/", "apps/", "tests/"},
   "only the pools, the port of shells, the host of services and apps make "
   "actors"},
  {"->spawn(",
   place::code,
   {"actors/pools/user/user_directory.",
    "actors/pools/channel/channel_directory.",
    "actors/pools/pusher/pusher_pool.", "actors/inspection/port/shell_port.",
    "actors/services/supervision/", "apps/", "tests/"},
   "only the pools, the port of shells, the host of services and apps make "
   "actors"},
  {"->spawn<",
   place::code,
   {"actors/pools/user/user_directory.",
    "actors/pools/channel/channel_directory.",
    "actors/pools/pusher/pusher_pool.", "actors/inspection/port/shell_port.",
    "actors/services/supervision/", "apps/", "tests/"},
   "only the pools, the port of shells, the host of services and apps make "
   "actors"},
  {"caf::typed_actor<",
   place::code,
   {"messages/actors.hpp", "apps/bench/", "tests/"},
   "messages/actors.hpp holds every actor interface"},
  {"std::mutex",
   place::code,
   {"apps/bench/", "tests/"},
   "actors share no state",
   {"shared_mutex", "recursive_mutex", "timed_mutex", "condition_variable",
    "pthread_mutex", "pthread_rwlock", "synchronized<"}},
  {"std::thread",
   place::code,
   {"actors/gateway/io_loop.", "actors/http/server/http_loop.",
    "actors/basics/net/event_loop.", "messages/scheduling/", "apps/bench/",
    "apps/cli/", "apps/move/", "apps/shell/", "tests/"},
   "background work is a service. Threads belong to the scheduler, the loops "
   "of sockets and the tools",
   {"jthread", "thread_pool", "std::async", "pthread_create"}},
  {"::sleep_for",
   place::code,
   {"apps/bench/", "apps/cli/", "tests/e2e/", "tests/crash/", "tests/support/",
    "tests/benchmarks/"},
   "nothing waits for time by sleeping"},
  {"from_chars",
   place::code,
   {"messages/system/", "tests/"},
   "use messages/system/numbers.hpp"},
  {"std::rename(",
   place::code,
   {"messages/system/", "tests/"},
   "replace_file of messages/system/files.hpp also syncs the file",
   {"filesystem::rename(", "fs::rename(", " ::rename(", "renameat"}},
  {"gmtime",
   place::code,
   {"tests/"},
   "use messages/system/time.hpp",
   {"strftime"}},
  {"cctz",
   place::code,
   {"messages/system/", "tests/"},
   "use messages/system/time.hpp"},
  {"RAND_",
   place::code,
   {"messages/system/", "tests/"},
   "use messages/system/crypto.hpp",
   {"getrandom", "EVP_KDF"}},
  {"caf/all.hpp", place::code, {}, "it takes two seconds to parse"},
  {"GTEST_SKIP", place::code, {}, "a test that is skipped shows nothing"},
  {"DISABLED_", place::code, {}, "a test that is off shows nothing"},
  {"using namespace std;", place::code, {}, "std keeps its name"},
};

/// One exception to a rule, with its reason; an unused one fails the test.
struct exception {
  std::string path;
  std::string word;
  std::string why;
};

const std::vector<exception> exceptions{
  {"messages/system/files.cpp", "boost::", "it converts UTF-16"},
  {"storage/backup/log/arrived_files.cpp", "std::rename(",
   "it moves finished copies, and syncs their folders once"},
  {"storage/backup/base/backup_series.cpp", "std::rename(",
   "it renames the folder of a backup"},
  {"storage/backup/restore/file_restore.cpp", "std::rename(",
   "it syncs many files at once, and then moves them"},
  {"storage/backup/restore/restore.cpp", "std::rename(",
   "it moves whole stores"},
  {"storage/start/shrink.cpp", "std::rename(", "SQLite writes the new store"},
  {"apps/node/signal_watch.hpp", "std::thread",
   "the caller ends the thread that watches the start"},
  {"apps/node/signal_watch.cpp", "std::thread",
   "a signal must end a start or a stop that hangs"},
  {"apps/node/backup/restore/empty_start.cpp", "std::thread",
   "the look at the backups begins before the store, and so before services"},
  {"apps/node/backup/restore/older_store.cpp", "std::thread",
   "a source that hangs must not stop a start, which has no services yet"},
  {"apps/node/commands/check_and_export.cpp", "std::thread",
   "an offline command has no actors, and checks pages beside the messages"},
  {"apps/node/commands/check_files.cpp", "std::thread",
   "an offline command has no actors, and asks for several files at once"},
  {"storage/backup/offsite/format/file_downloads.cpp", "std::thread",
   "an offline command has no actors, and downloads several files at once"},
  {"storage/offline/export_printer.cpp", "std::thread",
   "an offline command has no actors, and prints while it reads"},
  {"actors/chat/files/transfers/transfer_service.hpp", "std::thread",
   "the disk must not block the loop of sockets that streams a file"},
  {"actors/node_api/side_thread.cpp", "std::thread",
   "a large request must not block the loop of sockets"},
  {"apps/node/backup/offsite/bucket_store.cpp", "::sleep_for",
   "a blocking job or a command waits before it repeats a request"},
  {"storage/backup/offsite/stores/store_watch.hpp", "std::mutex",
   "the service must see that one of its blocking jobs hangs"},
  {"storage/backup/offsite/stores/folder_mount.cpp", "std::mutex",
   "several blocking jobs can replace one file"},
  {"storage/backup/log/entry_queue.hpp", "std::mutex",
   "the Raft host adds entries, and a job of the backup log takes them"},
  {"apps/node/backup/log/log_inlet.hpp", "std::mutex",
   "uploads add files, and a job of the backup log takes them"},
  {"storage/state/applier/shared_replicas.hpp", "std::mutex",
   "a query reads the replicas of other appliers"},
  {"storage/state/changed_channels.hpp", "std::mutex",
   "one applier notes the changes of a group, and any of them reads them"},
  {"storage/state/applier/checkpoint_schedule.hpp", "std::mutex",
   "all appliers share one schedule"},
  {"storage/state/applier/applier_team.hpp", "std::mutex",
   "the appliers start on different threads, and wake each other"},
  {"actors/basics/control_state/named_tokens.hpp", "std::mutex",
   "the applier changes the tokens, and each HTTP request checks one"},
  {"actors/basics/control_state/system_accounts.hpp", "std::mutex",
   "the applier changes the accounts, and users and channels read them"},
  {"actors/sessions/session_table.hpp", "std::mutex",
   "one table per node, written by users and read by pushers, in shards"},
  {"actors/sessions/presence/presence_service.hpp", "std::mutex",
   "the hub writes the rows of other nodes, channels and HTTP read them"},
  {"actors/sessions/presence/login_barrier.hpp", "std::mutex",
   "all users share one barrier"},
  {"actors/chat/presence/service/watch_shares.hpp", "std::mutex",
   "user actors take a share of the watches, and the service gives it back"},
  {"actors/chat/push/service/updates/change_inbox.hpp", "std::mutex",
   "the applier adds changes, and the feed takes them without being woken"},
  {"actors/chat/push/service/providers/push_sender.cpp", "std::mutex",
   "the threads of Web Push share their VAPID tokens"},
  {"actors/chat/files/transfers/unfinished_uploads.hpp", "std::mutex",
   "both HTTP APIs sign uploads, and the client API receives them"},
  {"actors/basics/synchronized.hpp", "std::mutex",
   "each use of this class is listed here"},
  {"actors/http/server/http_shared.hpp", "std::mutex",
   "the threads of the client API count connections and log lines together"},
  {"actors/chat/files/transfers/transfer_service.hpp", "std::mutex",
   "the threads of the client API count transfers together"},
  {"actors/chat/files/transfers/running_upload.hpp", "std::mutex",
   "an upload can replace one on another thread"},
  {"actors/http/api/client/client_service.cpp", "std::mutex",
   "the calls of a user come on any thread, and share one budget"},
  {"actors/http/api/http_call.hpp", "std::mutex",
   "a call continues the work of an earlier one on another thread"},
  {"actors/gateway/session_port.hpp", "std::mutex",
   "users and pushers append to the outbox that the io thread empties"},
  {"actors/gateway/gateway.hpp", "std::mutex",
   "the public port passes sockets while the main thread stops the gateway"},
  {"actors/gateway/logins/connection_gate.hpp", "std::mutex",
   "io threads count connections together"},
  {"messages/memory_gate.hpp", "std::mutex",
   "the threads that read input take turns to measure the memory"},
  {"actors/gateway/io_loop.hpp", "std::mutex",
   "users and pushers name sessions that the io thread flushes"},
  {"actors/basics/net/socket_poller.hpp", "std::mutex",
   "any thread posts tasks, and one thread at a time runs the handlers"},
  {"messages/scheduling/job_queue.hpp", "std::mutex",
   "a group of threads shares the queue of ready actors"},
  {"messages/scheduling/job_queue.cpp", "std::mutex", "the same lock"},
  {"messages/scheduling/local_queue.hpp", "std::mutex",
   "the watchdog takes the jobs that wait behind a slow handler"},
  {"messages/scheduling/local_queue.cpp", "std::mutex", "the same lock"},
  {"messages/scheduling/timer_clock.hpp", "std::mutex",
   "actors set timers on any thread"},
  {"messages/scheduling/timer_clock.cpp", "std::mutex", "the same lock"},
  {"messages/scheduling/watchdog.hpp", "std::mutex",
   "threads come and go while the watchdog inspects their queues"},
  {"apps/move/api_client.cpp", "::sleep_for",
   "a worker has nothing else to do while its server is away"},
  {"apps/move/v2/old_cluster.cpp", "std::mutex",
   "the logs of all slots are read in parallel and change one state"},
  {"apps/move/work_folder.hpp", "std::mutex", "all workers append to one file"},
  {"apps/move/report.hpp", "std::mutex", "all workers count into one report"},
  {"actors/pools/barrier_port.cpp", ".spawn<",
   "a handle for the map of slots, with which the actor ends"},
  {"actors/pools/channel/change_router.hpp", "std::mutex",
   "the applier runs before the pools are built and after they have ended"},
  {"actors/pools/pusher/recent_revisions.hpp", "std::mutex",
   "the applier records edits and deletions, and pushers read them"},
  {"actors/pools/channel/delivery/push_relay.hpp", "std::mutex",
   "channels look at the links that the hub names"},
  {"apps/node/wiring/retention/age_clock.hpp", "std::mutex",
   "retention, the applier and the search index read one clock"},
  {"actors/pools/directory.hpp", "std::mutex",
   "io threads and actors look up actors, in shards"},
  {"actors/basics/recording/trace_memory.hpp", "std::mutex",
   "threads hand in full chunks and take fresh ones, not their records"},
  {"actors/basics/recording/stream_traces.hpp", "std::mutex",
   "the threads of HTTP add stream events, and the shell reads them"},
  {"actors/basics/recording/user_history.hpp", "std::mutex",
   "all threads count rejections and look for erasures, and the shell reads"},
  {"actors/basics/recording/user_history.cpp", "std::mutex",
   "I/O threads, users and HTTP add events to a shard that the shell reads"},
  {"actors/sessions/jwt/verifier.hpp", "std::mutex",
   "users, HTTP and the worker thread share the keys, cache and failures"},
  {"actors/basics/rate_limits/rate_limit.hpp", "std::mutex",
   "one bucket per address, which the users behind it take from"},
  {"actors/http/webhooks/task_inbox.hpp", "std::mutex",
   "the applier and actors add tasks, and most of them must wake no thread"},
  {"actors/http/webhooks/before_send_hook.cpp", "std::mutex",
   "channels and the HTTP client respond about the messages of one call"},
  {"actors/http/webhooks/hook_health.hpp", "std::mutex",
   "two threads note how the back end does; scrapes and shells read it"},
  {"actors/basics/net/asio_gate.hpp", "std::mutex",
   "answers of actors enter the loop of sockets, which may have gone"},
  {"cluster/coalescing_actor.hpp", "std::mutex",
   "proposers leave messages beside the mailbox while the host may sleep"},
  {"cluster/host_port.hpp", "std::mutex",
   "barriers and requests gather, so that many wake the host once"},
  {"actors/inspection/alerts/watch.hpp", "std::mutex",
   "the sweeper adds samples to the history, and the inspector reads it"},
  {"actors/inspection/history/recent_log.cpp", "std::mutex",
   "any thread logs warnings, and the inspector reads them"},
  {"actors/services/admin_actions/action_file.hpp", "std::mutex",
   "HTTP and the shell add admin actions, and list them at once"},
  {"actors/inspection/port/shell_relay.hpp", "std::mutex",
   "the inspector asks, and the thread of the network brings the answers"},
  {"apps/node/cluster/cluster_member.cpp", "::sleep_for",
   "the main thread of a founder gives the others a moment to object"},
  {"cluster/link/basp/transport_actor.cpp", ".spawn<",
   "a dial blocks, so each has an actor"},
  {"cluster/link/transport_port.hpp", "std::mutex",
   "any thread reads the handle and the status of the transport actor"},
  {"storage/backup/base/copy_queue.hpp", "std::mutex",
   "the job of a backup orders copies from the log writer"},
  {"storage/start/damage_list.hpp", "std::mutex",
   "readers, the applier and metrics meet at it"},
  {"apps/node/cluster/member_join.hpp", "std::mutex",
   "the network thread receives secrets, and the main thread writes them"},
  {"apps/node/backup/backup_space.hpp", "std::mutex",
   "uploads and the jobs of the backups delete in the same folder"},
  {"apps/node/wiring/files/upload_notes.hpp", "std::mutex",
   "HTTP, the threads of uploads and the sweeper append to one journal"},
  {"apps/node/wiring/files/bucket_uploads.hpp", "std::mutex",
   "HTTP adds uploads, and a job of the sweeper looks for them"},
  {"apps/node/backup/backup_scheduler.cpp", "::sleep_for",
   "a blocking job limits the rate at which it reads a backup"},
  {"apps/node/commands/backup_commands.cpp", "::sleep_for",
   "a command asks a node now and then how far it is"},
  {"apps/node/backup/restore/empty_start.cpp", "::sleep_for",
   "the look at the backups waits outside of any actor"},
  {"apps/node/node_stop.cpp", "::sleep_for",
   "the main thread waits for queues to empty, with a deadline"},
  {"apps/node/replicas/local_replicas.cpp", "::sleep_for",
   "the main thread waits for the groups to elect themselves"},
  {"actors/pools/channel/intake/distribution.hpp",
   "boost::", "its small vectors save two allocations for each batch"},
  {"messages/raft/raft_host.hpp", "caf::typed_actor<",
   "a proposal holds a `proposer_actor`, which messages/actors.hpp repeats"},
  {"messages/metrics/metrics.hpp", "std::mutex",
   "registration of metrics at the start; counting takes no lock"},
};

bool is_excepted(const std::string& path, const std::string& word) {
  return std::any_of(exceptions.begin(), exceptions.end(),
                     [&](auto& x) { return x.path == path && x.word == word; });
}

bool may_say(const word_rule& rule, const std::string& path) {
  return std::any_of(rule.may.begin(), rule.may.end(),
                     [&path](auto& begin) { return starts_with(path, begin); });
}

/// The checks of this folder must be able to name what they look for.
bool is_check(const std::string& path) {
  return starts_with(path, "tests/tidy/");
}

bool has_word(const word_rule& rule, const std::string& text) {
  return contains(text, rule.word)
         || std::ranges::any_of(rule.also,
                                [&text](auto& x) { return contains(text, x); });
}

bool says(const word_rule& rule, const std::string& line) {
  return has_word(rule, line)
         && (rule.where != place::code
             || has_word(rule, without_comment(line)));
}

findings word_faults(const source& x, bool with_exceptions = true) {
  findings found;
  auto lines = lines_of(x.text);
  for (auto& rule : rules) {
    if (!has_word(rule, x.text) || may_say(rule, x.path)
        || (with_exceptions && is_excepted(x.path, rule.word)))
      continue;
    for (std::size_t i = 0; i < lines.size(); ++i)
      if (says(rule, lines[i]))
        found.push_back(
          finding(x.path, i + 1, "'" + rule.word + "': " + rule.why));
  }
  return found;
}

// -- notes to ourselves -------------------------------------------------------

/// `TODO(#12)` names an issue; a bare one is forgotten.
findings note_faults(const source& x) {
  findings found;
  auto lines = lines_of(x.text);
  for (std::size_t i = 0; i < lines.size(); ++i)
    for (std::string word : {"TODO", "FIXME"}) {
      auto at = lines[i].find(word);
      if (at != std::string::npos
          && lines[i].compare(at + word.size(), 2, "(#") != 0)
        found.push_back(finding(x.path, i + 1, word + " without issue number"));
    }
  return found;
}

/// Removes the paths that are the same in every container of WuKongIM v2.
std::string without_image_paths(std::string text) {
  for (const std::string_view path : {"/root/wukongim", "/home/app"})
    for (auto at = text.find(path); at != text.npos; at = text.find(path, at))
      text.erase(at, path.size());
  return text;
}

/// A path of one machine works on no other.
findings path_faults(const source& x) {
  findings found;
  auto lines = lines_of(without_image_paths(x.text));
  for (std::size_t i = 0; i < lines.size(); ++i)
    for (std::string word : {"/home/", "/root/", "/work/", "/Users/"}) {
      auto at = lines[i].find(word);
      auto is_start
        = at != std::string::npos
          && (at == 0
              || !(std::isalnum(static_cast<unsigned char>(lines[i][at - 1]))
                   || contains("._-", lines[i].substr(at - 1, 1))));
      if (is_start)
        found.push_back(finding(x.path, i + 1, "a path of one machine"));
    }
  return found;
}

// -- suppressions -------------------------------------------------------------

/// `NOLINT(check): reason`, never a bare one.
findings suppression_faults(const source& x) {
  findings found;
  auto lines = lines_of(x.text);
  for (std::size_t i = 0; i < lines.size(); ++i) {
    auto at = lines[i].find("NOLINT");
    if (at == std::string::npos || contains(lines[i], "NOLINTEND"))
      continue;
    auto open = lines[i].find('(', at);
    auto close = lines[i].find("): ", at);
    if (open == std::string::npos || close == std::string::npos)
      found.push_back(
        finding(x.path, i + 1, "NOLINT must name the check and the reason"));
  }
  return found;
}

// -- names --------------------------------------------------------------------

/// Names that say nothing.
findings name_faults(const source& x) {
  auto name = x.path.substr(x.path.rfind('/') + 1);
  name = name.substr(0, name.find('.'));
  for (std::string empty : {"util", "utils", "helper", "helpers", "common",
                            "manager", "misc", "base", "data", "info"})
    if (name == empty || ends_with(name, "_" + empty))
      return {finding(x.path, 1, "the name '" + name + "' says nothing")};
  return {};
}

template <class Check>
findings all_faults(const std::vector<source>& sources, Check check) {
  findings all;
  for (auto& x : sources)
    if (!is_check(x.path)) {
      auto found = check(x);
      all.insert(all.end(), found.begin(), found.end());
    }
  return all;
}

TEST(words_test, keeps_every_word_in_its_room) {
  auto all = all_faults(cpp_sources(), [](auto& x) { return word_faults(x); });
  EXPECT_TRUE(all.empty()) << joined(all);
}

TEST(words_test, finds_each_word_in_a_wrong_room) {
  for (auto& rule : rules)
    EXPECT_FALSE(word_faults({"messages/x.hpp", rule.word}).empty())
      << rule.word;
}

TEST(words_test, finds_each_kind_of_thread_and_lock_in_the_node) {
  for (const auto* line :
       {"std::thread x;", "std::jthread x;", "asio::thread_pool x;",
        "std::async(f);", "pthread_create(x);", "std::shared_mutex x;",
        "std::recursive_mutex x;", "std::shared_timed_mutex x;",
        "std::condition_variable_any x;"})
    for (const auto* path : {"apps/node/x.cpp", "actors/services/x.cpp"})
      EXPECT_FALSE(word_faults({path, line}).empty()) << path << ": " << line;
}

TEST(words_test, overlooks_words_in_comments) {
  EXPECT_TRUE(word_faults({"messages/x.hpp", "// std::mutex\n"}).empty());
  EXPECT_FALSE(
    word_faults({"messages/x.hpp", "\"//\"; std::mutex m;\n"}).empty());
}

TEST(words_test, allows_words_where_they_belong) {
  EXPECT_TRUE(
    word_faults({"storage/sqlite/sqlite.cpp", "sqlite3_open(x);"}).empty());
  EXPECT_TRUE(word_faults({"apps/node/node.cpp", "sys.spawn(x);"}).empty());
}

TEST(words_test, needs_every_exception) {
  auto all
    = all_faults(cpp_sources(), [](auto& s) { return word_faults(s, false); });
  for (auto& x : exceptions) {
    EXPECT_FALSE(x.why.empty()) << x.path;
    auto used = std::any_of(all.begin(), all.end(), [&x](auto& found) {
      return starts_with(found, x.path + ":")
             && contains(found, "'" + x.word + "'");
    });
    EXPECT_TRUE(used) << x.path << " no longer says " << x.word;
  }
}

TEST(words_test, allows_a_note_only_with_its_issue) {
  auto all = all_faults(all_texts(), note_faults);
  EXPECT_TRUE(all.empty()) << joined(all);
  EXPECT_FALSE(note_faults({"x.cpp", "// TODO: later"}).empty());
  EXPECT_FALSE(note_faults({"x.cpp", "// FIXME"}).empty());
  EXPECT_TRUE(note_faults({"x.cpp", "// TODO(#12): later"}).empty());
}

TEST(words_test, allows_no_path_of_one_machine) {
  auto all = all_faults(all_texts(), path_faults);
  EXPECT_TRUE(all.empty()) << joined(all);
  EXPECT_FALSE(path_faults({"x.sh", "cd /home/somebody"}).empty());
  EXPECT_FALSE(path_faults({"x.sh", "/root/x"}).empty());
  EXPECT_TRUE(path_faults({"x.md", "see docs/work/x"}).empty());
  EXPECT_TRUE(path_faults({"x.md", "-v data:/root/wukongim"}).empty());
  EXPECT_FALSE(path_faults({"x.sh", "cp /home/app /home/somebody"}).empty());
}

TEST(words_test, allows_a_suppression_only_with_its_reason) {
  auto all = all_faults(cpp_sources(), suppression_faults);
  EXPECT_TRUE(all.empty()) << joined(all);
  EXPECT_FALSE(suppression_faults({"x.cpp", "int x; // NOLINT"}).empty());
  EXPECT_FALSE(suppression_faults({"x.cpp", "// NOLINT(misc-x)"}).empty());
  EXPECT_TRUE(suppression_faults({"x.cpp", "// NOLINT(misc-x): why"}).empty());
}

TEST(words_test, allows_no_file_name_that_says_nothing) {
  auto all = all_faults(cpp_sources(), name_faults);
  EXPECT_TRUE(all.empty()) << joined(all);
  EXPECT_FALSE(name_faults({"actors/utils.hpp", ""}).empty());
  EXPECT_FALSE(name_faults({"actors/session_manager.cpp", ""}).empty());
  EXPECT_TRUE(name_faults({"actors/sessions.cpp", ""}).empty());
}

} // namespace
} // namespace jindou::tidy
