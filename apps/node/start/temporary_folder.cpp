#include "apps/node/start/temporary_folder.hpp"

#include "apps/node/start/secret_file.hpp"

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <sys/stat.h>
#include <sys/wait.h>
#include <system_error>
#include <unistd.h>

namespace jindou::app {

namespace {

/// The body of the remover. A signal for the node's process group, or for every
/// process of that name, must not end it early.
[[noreturn]] void remove_after_node(int from_node, const std::string& folder) {
  setsid();
  for (const auto one : {SIGTERM, SIGINT, SIGHUP})
    std::signal(one, SIG_IGN);
  char unused = 0;
  while (read(from_node, &unused, 1) < 0 && errno == EINTR)
    continue;
  std::error_code ignored;
  std::filesystem::remove_all(folder, ignored);
  std::_Exit(0);
}

} // namespace

std::string unused_temporary_path() {
  constexpr std::size_t random_digits = 16;
  std::error_code unusable;
  const auto folder = std::filesystem::temp_directory_path(unusable);
  return std::filesystem::absolute(unusable ? "/tmp" : folder, unusable)
         / ("jindou-" + random_secret().substr(0, random_digits));
}

temporary_folder::~temporary_folder() {
  if (to_remover_ >= 0)
    close(to_remover_);
  while (remover_ > 0 && waitpid(remover_, nullptr, 0) < 0 && errno == EINTR)
    continue;
}

result<void, std::string> temporary_folder::create(const std::string& path) {
  if (mkdir(path.c_str(), S_IRWXU) != 0)
    return "cannot create " + path + ": "
           + std::generic_category().message(errno);
  std::array ends{-1, -1};
  if (pipe2(ends.data(), O_CLOEXEC) == 0)
    remover_ = fork();
  if (remover_ == 0) {
    close(ends[1]);
    remove_after_node(ends[0], path);
  }
  const auto failure = errno;
  close(ends[0]);
  to_remover_ = ends[1];
  if (remover_ > 0)
    return {};
  rmdir(path.c_str());
  return "cannot start a process: " + std::generic_category().message(failure);
}

} // namespace jindou::app
