#include "apps/node/backup/child_process.hpp"

#include <array>
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <system_error>
#include <unistd.h>
#include <utility>
#include <vector>

namespace jindou::app {

namespace {

using child_clock = std::chrono::steady_clock;

/// The wait after SIGTERM, and again after SIGKILL. It is short, because the
/// shutdown of the node waits for it.
constexpr std::chrono::seconds child_signal_wait{1};

constexpr int child_poll_ms = 20;

/// Starts the shell in a session of its own. Returns an errno, or 0.
int spawn_shell(const child_command& x, int output, pid_t& pid) {
  std::vector<std::string> lines;
  lines.reserve(x.variables.size());
  std::vector<char*> variables;
  for (const auto& [name, value] : x.variables)
    variables.push_back(lines.emplace_back((name + '=').append(value)).data());
  variables.push_back(nullptr);
  std::array<std::string, 3> words{"sh", "-c", x.line};
  const std::array<char*, 4> arguments{words[0].data(), words[1].data(),
                                       words[2].data(), nullptr};
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  int code = 0;
  // The elements of a list are evaluated in their order.
  for (const int step :
       {posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO),
        posix_spawn_file_actions_adddup2(&files, output, STDERR_FILENO),
        posix_spawn_file_actions_addopen(&files, 0, "/dev/null", O_RDONLY, 0),
        posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1),
        posix_spawn_file_actions_addchdir_np(&files, x.dir.c_str())})
    code = code != 0 ? code : step;
  posix_spawnattr_t settings;
  posix_spawnattr_init(&settings);
  sigset_t signals;
  sigemptyset(&signals);
  posix_spawnattr_setsigmask(&settings, &signals);
  sigfillset(&signals);
  posix_spawnattr_setsigdefault(&settings, &signals);
  posix_spawnattr_setflags(&settings, POSIX_SPAWN_SETSID
                                        | POSIX_SPAWN_SETSIGMASK
                                        | POSIX_SPAWN_SETSIGDEF);
  if (code == 0)
    code = posix_spawn(&pid, "/bin/sh", &files, &settings, arguments.data(),
                       variables.data());
  posix_spawnattr_destroy(&settings);
  posix_spawn_file_actions_destroy(&files);
  return code;
}

/// A started shell with its process group, and the pipe with their output.
class running_child {
public:
  running_child(pid_t pid, int pipe) : pid_(pid), pipe_(pipe) {
    // nop
  }

  child_result await(std::chrono::milliseconds time_max,
                     const std::stop_token& stop) {
    const auto deadline = child_clock::now() + time_max;
    while (!has_ended() && !stop.stop_requested()
           && child_clock::now() < deadline)
      read_output();
    auto failure = failure_so_far(stop, time_max);
    if (!end_group(SIGTERM))
      end_group(SIGKILL);
    // A process that has left the group could write for ever.
    const auto end = child_clock::now() + child_signal_wait;
    while (read_output() && child_clock::now() < end)
      continue;
    return {std::move(failure), std::move(output_)};
  }

private:
  /// It leaves the shell as a zombie, so that no other process gets its id.
  bool has_ended() {
    if (waitid(P_PID, pid_, &end_, WEXITED | WNOHANG | WNOWAIT) != 0)
      return true;
    return end_.si_pid != 0;
  }

  std::string failure_so_far(const std::stop_token& stop,
                             std::chrono::milliseconds time_max) {
    if (!has_ended())
      return stop.stop_requested()
               ? "was stopped"
               : "did not end within "
                   + std::to_string(time_max / std::chrono::seconds{1}) + " s";
    if (end_.si_pid == 0)
      return "ended with an unknown result";
    const auto number = std::to_string(end_.si_status);
    if (end_.si_code != CLD_EXITED)
      return "was ended by signal " + number;
    return end_.si_status == 0 ? "" : "ended with exit code " + number;
  }

  /// Returns true if all processes of the group are gone.
  bool end_group(int signal) {
    const auto deadline = child_clock::now() + child_signal_wait;
    kill(-pid_, signal);
    while (child_clock::now() < deadline) {
      // As process 1 of a container, the node also gets the shell's children.
      while (waitpid(-pid_, nullptr, WNOHANG) > 0)
        continue;
      if (kill(-pid_, 0) != 0)
        return true;
      read_output();
    }
    return false;
  }

  /// Waits briefly for output, and returns true if there was some.
  bool read_output() {
    pollfd wanted{pipe_, POLLIN, 0};
    if (poll(&wanted, 1, child_poll_ms) <= 0)
      return false;
    std::array<char, 4'096> buffer{};
    const auto size = read(pipe_, buffer.data(), buffer.size());
    if (size <= 0) {
      pipe_ = -1; // `poll` then only waits.
      return false;
    }
    output_.append(buffer.data(), size);
    if (output_.size() > child_result::output_bytes_max)
      output_.erase(0, output_.size() - child_result::output_bytes_max);
    return true;
  }

  pid_t pid_;
  int pipe_;
  siginfo_t end_{};
  std::string output_;
};

child_result unstarted_child(int code) {
  return {"could not be started: " + std::generic_category().message(code)};
}

} // namespace

child_result run_child(const child_command& x, const std::stop_token& stop) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0)
    return unstarted_child(errno);
  pid_t pid = 0;
  const auto code = spawn_shell(x, ends[1], pid);
  close(ends[1]);
  auto res = code == 0 ? running_child{pid, ends[0]}.await(x.time_max, stop)
                       : unstarted_child(code);
  close(ends[0]);
  return res;
}

} // namespace jindou::app
