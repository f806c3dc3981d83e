#include "apps/node/start/secret_file.hpp"

#include "messages/basics/try.hpp"
#include "messages/system/crypto.hpp"
#include "messages/system/files.hpp"
#include "messages/text/secret_text.hpp"

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>

namespace jindou::app {

namespace {

std::string about(const secret_file& x, const std::string& why) {
  return x.name + " " + x.path + ": " + why;
}

/// Returns a start error that describes the current `errno`.
start_error system_fault(const secret_file& x) {
  return {1, about(x, std::generic_category().message(errno))};
}

start_error content_fault(const secret_file& x, const std::string& why) {
  return {78, about(x, why)};
}

} // namespace

bool is_readable_by_all(const std::string& path) {
  struct stat info{};
  return stat(path.c_str(), &info) == 0 && !S_ISDIR(info.st_mode)
         && (info.st_mode & S_IRWXO) != 0;
}

std::string random_secret() {
  return random_hex(24);
}

result<void, start_error> write_secret(const secret_file& x,
                                       const std::string& text) {
  if (const auto done = replace_file(x.path, text + "\n"); !done)
    return start_error{1, about(x, done.error().message())};
  return {};
}

result<std::string, start_error> read_secret(const secret_file& x) {
  errno = 0;
  std::ifstream in{x.path};
  if (!in)
    return system_fault(x);
  const auto line = first_secret_line(in);
  if (!line)
    return content_fault(
      x,
      "the file is empty. Remove it, and the next start creates a new secret");
  if (line->problem != secret_problem::none)
    return content_fault(x, line->problem_text());
  if (line->secret.size() > secret_bytes_max)
    return content_fault(x, "the secret is too long (more than 1024 bytes)");
  return line->secret;
}

bool is_commented_out(const secret_file& x) {
  std::ifstream in{x.path};
  const auto line = first_secret_line(in);
  return line && line->problem == secret_problem::comment;
}

result<std::string, start_error> secret_of(const secret_file& x) {
  struct stat info{};
  if (stat(x.path.c_str(), &info) == 0) {
    // Docker mounts an empty directory if the file is missing on the host.
    if (S_ISDIR(info.st_mode))
      return content_fault(x, "this is a directory, but it must be a file");
    return is_readable_by_all(x.path) ? content_fault(x, readable_by_all)
                                      : read_secret(x);
  }
  auto secret = random_secret();
  TRY(write_secret(x, secret));
  return secret;
}

} // namespace jindou::app
