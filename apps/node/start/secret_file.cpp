#include "apps/node/start/secret_file.hpp"

#include "messages/basics/hex.hpp"
#include "messages/basics/secret_text.hpp"

#include <openssl/rand.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <fcntl.h>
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

/// Writes `text` to a file that only its owner can access, and flushes it to
/// disk. Returns false if any step fails, and preserves `errno`.
bool write_file(const std::string& path, const std::string& text) {
  auto fd = open(path.c_str(), O_CREAT | O_TRUNC | O_WRONLY | O_CLOEXEC, 0600);
  if (fd < 0)
    return false;
  auto whole
    = write(fd, text.data(), text.size()) == static_cast<ssize_t>(text.size())
      && fsync(fd) == 0;
  auto why = errno;
  close(fd);
  errno = why;
  return whole;
}

/// Makes the name of a new file durable. Some file systems cannot do that, so a
/// failure is ignored.
void sync_folder_of(const std::string& path) {
  auto folder = std::filesystem::path{path}.remove_filename() / ".";
  auto fd = open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (fd < 0)
    return;
  fsync(fd);
  close(fd);
}

} // namespace

bool is_readable_by_all(const std::string& path) {
  struct stat info{};
  return stat(path.c_str(), &info) == 0 && !S_ISDIR(info.st_mode)
         && (info.st_mode & S_IRWXO) != 0;
}

std::string random_secret() {
  std::array<unsigned char, 24> raw{};
  if (RAND_bytes(raw.data(), static_cast<int>(raw.size())) != 1)
    return {};
  return hex_of(std::as_bytes(std::span{raw}));
}

result<void, start_error> write_secret(const secret_file& x,
                                       const std::string& text) {
  auto draft = x.path + ".new";
  if (write_file(draft, text + "\n")
      && rename(draft.c_str(), x.path.c_str()) == 0) {
    sync_folder_of(x.path);
    return {};
  }
  auto fault = system_fault(x);
  unlink(draft.c_str());
  return fault;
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
  if (secret.empty())
    return start_error{1, about(x, "the random number generator failed")};
  if (auto done = write_secret(x, secret); !done)
    return done.error();
  return secret;
}

} // namespace jindou::app
