#include "storage/backup/base/folders/file_folder.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/plain_file.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <sys/stat.h>
#include <unistd.h>
#include <vector>

namespace jindou::storage {

namespace {

bool is_key_folder_name(const std::string& name) {
  return name.size() == 2 * file_key_part_bytes
         && name.find_first_not_of("0123456789abcdef") == std::string::npos;
}

/// A folder that has just been removed counts as empty.
std::vector<std::string>
sorted_names_in(const std::string& dir,
                const std::function<void(const error&)>& on_unreadable) {
  std::vector<std::string> res;
  std::error_code code;
  for (std::filesystem::directory_iterator i{dir, code}; !code && i != end(i);
       i.increment(code))
    res.push_back(i->path().filename());
  if (code && code.value() != ENOENT && code.value() != ENOTDIR)
    on_unreadable(system_error(code.value(), "list " + dir));
  std::ranges::sort(res);
  return res;
}

} // namespace

result<void>
each_stored_key(const std::string& dir,
                const std::function<result<void>(const std::string&)>& on_key,
                const std::function<void(const error&)>& on_unreadable) {
  const auto folders_in = [&](const std::string& prefix) {
    auto res = sorted_names_in(dir + '/' + prefix, on_unreadable);
    std::erase_if(res, std::not_fn(is_key_folder_name));
    for (auto& x : res)
      x.insert(0, prefix).push_back('/');
    return res;
  };
  const auto keys_in = [&](const std::string& chat) {
    auto res = sorted_names_in(dir + '/' + chat, on_unreadable);
    for (auto& x : res)
      x.insert(0, chat);
    std::erase_if(res, [](const auto& x) { return !is_file_key(x); });
    return res;
  };
  for (const auto& user : folders_in(""))
    for (const auto& chat : folders_in(user))
      for (const auto& key : keys_in(chat))
        TRY(on_key(key));
  return {};
}

result<std::uint64_t> size_of_file(const std::string& path) {
  struct stat x{};
  if (::stat(path.c_str(), &x) != 0)
    return system_error(errno, "look at " + path);
  if (!S_ISREG(x.st_mode))
    return error{fault::not_found, 0, 0, path + " is not a regular file"};
  return static_cast<std::uint64_t>(x.st_size);
}

result<file_sum> read_summed(const std::string& path, const chunk_fun& each) {
  // Opening a named pipe would block.
  TRY(size_of_file(path));
  TRY(file, plain_file::open(path, plain_file::mode::read));
  file_sum res;
  // NOLINTNEXTLINE(*-member-init): clearing it costs more than a small file
  std::array<std::byte, 65'536> chunk;
  for (;;) {
    TRY(n, file.read(chunk));
    if (n == 0)
      return res;
    const auto some = byte_span{chunk}.first(n);
    res = {res.bytes + n, record::crc32c(some, res.crc)};
    if (each)
      TRY(each(some, res.bytes));
  }
}

result<copied_file> copy_summed(const std::string& from, const std::string& to,
                                const chunk_fun& each) {
  TRY(target, plain_file::open(to, plain_file::mode::create));
  result<void> written;
  auto sum = read_summed(from, [&](byte_span some, std::uint64_t so_far) {
    written = target.write(some);
    if (written)
      written = each(some, so_far);
    return written;
  });
  if (sum)
    return copied_file{*sum};
  ::unlink(to.c_str());
  TRY(written);
  return copied_file{{}, sum.error()};
}

result<void> make_folders_for(const std::string& path) {
  const auto dir = path.substr(0, path.rfind('/'));
  std::error_code code;
  std::filesystem::create_directories(dir, code);
  if (code)
    return system_error(code.value(), "make directory " + dir);
  return {};
}

result<void> sync_file_system(const std::string& dir) {
  const auto fd = ::open(dir.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (fd < 0)
    return system_error(errno, "open " + dir);
  const auto code = ::syncfs(fd) == 0 ? 0 : errno;
  ::close(fd);
  if (code != 0)
    return system_error(code, "sync " + dir);
  return {};
}

error cancelled_work() {
  return {fault::io, 0, 0, "the work on the files was cancelled"};
}

} // namespace jindou::storage
