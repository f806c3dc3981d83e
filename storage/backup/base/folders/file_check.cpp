#include "storage/backup/base/folders/file_check.hpp"

#include "messages/basics/try.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/plain_file.hpp"

#include <algorithm>
#include <bit>
#include <cerrno>
#include <sys/stat.h>
#include <unistd.h>

namespace jindou::storage {

namespace {

constexpr std::uint64_t daily_check_bytes = 1 << 30;

/// Opening a file costs about as much as reading this many bytes.
constexpr std::uint64_t checked_file_cost_bytes = 65'536;

constexpr std::uint64_t checked_bytes_per_call = 1 << 20;

/// Keeps a regular file, and so its hard links, but makes it empty.
result<plain_file> open_emptied(const std::string& path) {
  struct stat x{};
  if (::lstat(path.c_str(), &x) == 0 && S_ISREG(x.st_mode)) {
    if (::truncate(path.c_str(), 0) != 0)
      return system_error(errno, "truncate " + path);
    return plain_file::open(path, plain_file::mode::append);
  }
  ::unlink(path.c_str());
  TRY(make_folders_for(path));
  return plain_file::open(path, plain_file::mode::create);
}

result<void> read_original(const std::string& path, const file_sum& wanted,
                           const chunk_fun& each) {
  TRY(sum, read_summed(path, each));
  if (sum != wanted)
    return error{fault::corrupt, 0, 0, path + " is corrupt too"};
  return {};
}

const char* problem_of(const result<file_sum>& unexpected) {
  if (unexpected)
    return " differs from its checksum";
  return unexpected.error().what == fault::not_found ? " is missing"
                                                     : " cannot be read";
}

} // namespace

file_part file_part::of_day(const listed_files& all, std::uint64_t day) {
  const auto cost = all.bytes + (all.count * checked_file_cost_bytes);
  // A power of two changes rarely, so the rotation is rarely disturbed.
  const auto count = std::bit_ceil(
    std::min<std::uint64_t>((cost / daily_check_bytes) + 1, count_max));
  return {static_cast<std::uint32_t>(day % count),
          static_cast<std::uint32_t>(count)};
}

bool file_part::contains(const listed_file& x) const {
  return record::crc32c(as_bytes(x.key)) % count == index;
}

result<void> verify_files(const std::string& backup_dir,
                          const listed_files& all, file_part part,
                          const bad_file_fun& on_bad,
                          const std::function<bool()>& go_on) {
  std::uint64_t cost = 0;
  result<void> running;
  const auto charge = [&](std::uint64_t bytes) {
    for (cost += bytes; running && cost >= checked_bytes_per_call;
         cost -= checked_bytes_per_call)
      if (!go_on())
        running = cancelled_work();
    return running;
  };
  return each_listed_file(backup_dir, all, [&](const listed_file& x) {
    if (!part.contains(x) || !charge(checked_file_cost_bytes))
      return running;
    const auto path = copy_files_path(backup_dir) + '/' + x.key;
    const auto sum = read_summed(
      path, [&](byte_span some, std::uint64_t) { return charge(some.size()); });
    if (!running || (sum && *sum == x.sum))
      return running;
    on_bad(x, path + problem_of(sum));
    return running;
  });
}

result<void> repair_file(const std::string& backup_dir,
                         const std::string& files_dir, const listed_file& x) {
  const auto original = files_dir + '/' + x.key;
  // A copy with a few wrong bytes is better than none.
  TRY(read_original(original, x.sum, {}));
  TRY(target, open_emptied(copy_files_path(backup_dir) + '/' + x.key));
  TRY(read_original(original, x.sum, [&](byte_span some, std::uint64_t) {
    return target.write(some);
  }));
  return target.sync();
}

} // namespace jindou::storage
