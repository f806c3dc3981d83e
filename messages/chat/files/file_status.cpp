#include "messages/chat/files/file_status.hpp"

#include <algorithm>
#include <filesystem>

namespace jindou {

namespace {

/// No backup has the files of a bucket, so a restored store needs them there.
std::chrono::nanoseconds delay_in_bucket(const option_values& x,
                                         std::chrono::days at_least) {
  if (x.files.delete_delay.count() != 0)
    return x.files.delete_delay;
  const auto intervals = static_cast<std::int64_t>(x.backup.keep) + 1;
  return std::max<std::chrono::nanoseconds>(at_least,
                                            x.backup.interval * intervals);
}

} // namespace

file_store file_store_of(const option_sections::files& x) {
  if (!x.bucket_url.empty())
    return file_store::bucket;
  return x.dir.empty() ? file_store::none : file_store::disk;
}

std::string files_folder_of(const option_values& x) {
  if (x.files.dir.empty())
    return {};
  return std::filesystem::path{x.node.data_dir} / x.files.dir;
}

std::chrono::nanoseconds delete_delay_of(const option_values& x) {
  if (file_store_of(x.files) == file_store::bucket)
    return delay_in_bucket(x, std::chrono::days{30});
  return x.files.delete_delay.count() != 0 ? x.files.delete_delay
                                           : std::chrono::hours{1};
}

std::chrono::nanoseconds erasure_delay_of(const option_values& x) {
  // This is the highest age of an off-site backup.
  constexpr std::chrono::days backup_age_max{16};
  return file_store_of(x.files) == file_store::bucket
           ? delay_in_bucket(x, backup_age_max)
           : std::chrono::nanoseconds::zero();
}

} // namespace jindou
